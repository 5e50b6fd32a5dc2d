namespace VaultGrid.Grains.Approvals;

/// <summary>What requests need from the wallet, which stands above them and implements this.</summary>
internal interface IRequestPayments
{
    /// <summary>Wakes the payment that waits for a request, if there is one.</summary>
    Task WakeAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>What the wallet does with a request that names nonce keepers.</summary>
    Task<Outcome<RequestUse>> UseOfAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>The public key of the account that would sign.</summary>
    Task<Outcome<ExtendedPublicKey>> PayerKeyAsync(SignRequest request, KeyId name, CancellationToken cancellationToken);
}

/// <summary>What a payment does with its request.</summary>
internal enum RequestUse
{
    /// <summary>No payment waits for it.</summary>
    None,

    /// <summary>The payment has the approved nonce, so the request is signed like any other.</summary>
    SignAsApproved,

    /// <summary>The wallet has it signed, with a nonce of its choice.</summary>
    LeftToWallet,

    /// <summary>The wallet has had it signed.</summary>
    Signed,
}
