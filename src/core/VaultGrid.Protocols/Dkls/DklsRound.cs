namespace VaultGrid.Protocols.Dkls;

/// <summary>The round numbers of <see cref="DklsProtocol"/>.</summary>
public static class DklsRound
{
    /// <summary>To each peer: the commitment to the nonce point, a share of zero, and the OT extension.</summary>
    public const byte Extension = 1;

    /// <summary>To each peer: the answer to its extension.</summary>
    public const byte Answer = 2;

    /// <summary>To each peer, once the request is verified: the nonce point, and the inputs of the multiplications, masked.</summary>
    public const byte Inputs = 3;

    /// <summary>To the coordinator: the signer's part of the signature.</summary>
    public const byte Part = 4;

    /// <summary>The step without messages in which a prepared session gets its request, between rounds 2 and 3.</summary>
    public const byte Request = 5;
}
