using VaultGrid.Client;

namespace VaultGrid.Dpk;

/// <summary>Decides who gets a token: the identity is free, its control is proven, its fee is paid.</summary>
internal sealed class TokenIssuer(KeyRegistry registry, ISigningAccount owner, KeyManagerOptions options, SecretBytes challengeKey)
    : IDisposable
{
    private readonly ControlCheck _control = new(options.Control);

    public static Refusal Taken(RegistryEntry entry) =>
        new(
            RefusalCode.DpkTaken,
            entry.Standing == Standing.Delegated
                ? $"{entry.Id} is delegated to the gateway with the wallet {entry.Wallet}: revoke that gateway, or the device itself if 0.2.0 deployed the registry"
                : $"{entry.Id} is registered to the wallet {entry.Wallet}"
        );

    public async Task<Outcome<DeviceRegistrationStatus>> RegisterAsync(DeviceRegistration registration, CancellationToken cancellationToken)
    {
        if (
            !DeviceId.Parse(registration.Identity).Is(out var id, out var refusal)
            || !WrittenAddress.ReadEthereum(registration.Wallet).Is(out var wallet, out refusal)
        )
            return refusal;
        return id.IsOfSubscriber
            ? new Refusal(RefusalCode.DpkControl, $"{id} is the identity of a SIM card, so only that card can ask for its token")
            : await IssueAsync(id, wallet, cancellationToken);
    }

    public async Task<Outcome<RegistrationToken>> BySimAsync(byte[] message, CancellationToken cancellationToken)
    {
        if (options.Subscribers is not { } server)
            return new Refusal(RefusalCode.DpkControl, "this key manager is connected to no mobile operator");
        if (
            !SimProof.Decode(message).Is(out var proof, out var refusal)
            || !(await server.FetchAsync(proof.Transaction, cancellationToken)).Is(out var subscriber, out refusal)
        )
            return refusal;
        using (subscriber)
        {
            if (subscriber.Expires <= options.Time.GetUtcNow())
                return new Refusal(RefusalCode.DpkExpired, "the SIM card's bootstrapping has run out");
            if (!proof.IsBy(subscriber.NafKey, registry.Network))
                return new Refusal(RefusalCode.DpkControl, "the device doesn't have the SIM card's key");
        }

        return (await IssueAsync(DeviceId.OfSubscriber(subscriber.Impi), proof.Wallet, cancellationToken)).Then(status =>
            status switch
            {
                { Token: { } token } => RegistrationToken.Parse(token),
                { Refusal: { } unpaid } => new Refusal(RefusalCode.DpkUnpaid, unpaid.Detail),
                _ => new Refusal(RefusalCode.DpkTaken, $"{status.Identity} is listed already"),
            }
        );
    }

    /// <summary>Null while the account owns the registry. After a hand-over its tokens are worth nothing.</summary>
    public async Task<Refusal?> CheckOwnerAsync(CancellationToken cancellationToken) =>
        !(await registry.OwnerAsync(cancellationToken)).Is(out var found, out var refusal) ? refusal
        : found == owner.Address ? null
        : new Refusal(RefusalCode.StateConflict, $"the registry's owner is {found}, and the key manager's account is {owner.Address}");

    public void Dispose() => challengeKey.Dispose();

    private async Task<Outcome<DeviceRegistrationStatus>> IssueAsync(
        DeviceId id,
        EthereumAddress wallet,
        CancellationToken cancellationToken
    )
    {
        if (await CheckOwnerAsync(cancellationToken) is { } handedOver)
            return handedOver;
        if (!(await registry.RefreshAsync(id, cancellationToken)).Is(out var entry, out var refusal))
            return refusal;
        var status = new DeviceRegistrationStatus(id.ToString(), wallet.ToString(), DeviceRegistrationStatus.Listed);
        if (entry.IsTaken)
            return entry.Wallet == wallet ? status : Taken(entry);

        // Peers still know a revoked UUID, and nothing tells its heir from its thief. A relay's word is not enough for that.
        if (entry.Standing == Standing.Revoked && id.Kind == DeviceIdKind.Uuid && !IsHeir(wallet, entry))
            return new Refusal(
                RefusalCode.DpkRevoked,
                entry.Gateway is null
                    ? $"{id} was revoked: take a new UUID, or name a new wallet for it with 'vaultgrid dpk manage --reinstate {id}=WALLET'"
                    : $"{id} was revoked with its gateway: name that gateway's successor with 'vaultgrid dpk manage --reinstate GATEWAY=WALLET'"
            );

        var now = DateTimeOffset.FromUnixTimeSeconds(options.Time.GetUtcNow().ToUnixTimeSeconds());
        var token = new RegistrationToken(id, wallet, entry.Version, options.Fee, now + RegistrationToken.Lifetime);
        var hash = token.HashIn(registry.Network);

        // Control before the fee, which is not paid back.
        string[] challenges = [Challenge(hash, now), Challenge(hash, now.AddDays(-1))];
        if (id.Kind != DeviceIdKind.Uuid && await _control.CheckAsync(id, challenges, cancellationToken) is { } unproven)
            return status with
            {
                State = DeviceRegistrationStatus.Unproven,
                Refusal = Problem.Of(unproven),
                Challenge = _control.Describe(id, challenges[0]),
            };

        if (!(await DueAsync(id, wallet, hash, cancellationToken)).Is(out var due, out refusal))
            return refusal;
        if (!due.IsZero)
            return Unpaid(status, id, wallet, due);

        if (!(await token.SignAsync(registry.Network, owner, cancellationToken)).Is(out var signed, out refusal))
            return refusal;
        options.Log?.Invoke($"issued a token for {id} to {wallet}");
        return status with { State = DeviceRegistrationStatus.Issued, Token = signed.ToString(), Expires = signed.Expires };
    }

    private bool IsHeir(EthereumAddress wallet, RegistryEntry revoked) =>
        wallet != revoked.Wallet
        && options.Reinstated.Any(heir => heir.Wallet == wallet && (heir.Id == revoked.Id || heir.Id.Hash == revoked.Gateway));

    // Of this identity and wallet alone, so whoever reads it where it is published gains nothing; and nobody knows a later day's in
    // advance.
    private string Challenge(Hash256 token, DateTimeOffset day) =>
        PrefixedText.Encode(
            "dpk-",
            challengeKey.Proof("dpk-control", new WireWriter().Hash(token).U64((ulong)(day.UtcTicks / TimeSpan.TicksPerDay)).Written)
        );

    private async Task<Outcome<UInt256>> DueAsync(DeviceId id, EthereumAddress wallet, Hash256 token, CancellationToken cancellationToken)
    {
        if (options.Fee.IsZero)
            return UInt256.Zero;
        if (
            !(await registry.Getters.CreditAsync(id, wallet, cancellationToken)).Is(out var paid, out var refusal)
            || !(await registry.Getters.TokenAsync(token, cancellationToken)).Is(out var held, out refusal)
        )
            return refusal;

        // A registration that has begun has used its fee already.
        return held.Stage == TokenStage.Unused && options.Fee.TrySubtract(paid, out var due) ? due : UInt256.Zero;
    }

    private DeviceRegistrationStatus Unpaid(DeviceRegistrationStatus status, DeviceId id, EthereumAddress wallet, UInt256 due) =>
        status with
        {
            State = DeviceRegistrationStatus.Unpaid,
            Refusal = Problem.Of(
                new Refusal(RefusalCode.DpkUnpaid, $"{EtherAmount.Scale(due, 18)} ETH of the fee for {id} are still to be paid")
            ),
            Payment = new RegistrationPayment(
                $"eip155:{registry.Network.ChainId}",
                registry.Network.Contract.ToString(),
                EtherAmount.Scale(due, 18),
                registry.Contract.PayFee(id, wallet, due).Data
            ),
        };
}
