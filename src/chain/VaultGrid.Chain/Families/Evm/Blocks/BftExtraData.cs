namespace VaultGrid.Chain.Evm;

/// <summary>
/// QBFT and IBFT keep a block's commit seals in its <c>extraData</c>. Those differ between honest nodes, so the block's hash leaves them
/// out. The seals aren't checked: as on any chain, a header counts because a quorum of nodes names its hash.
/// </summary>
internal static class BftExtraData
{
    private const int VanityLength = 32;

    /// <summary>Each form in which a header's hash may cover its <c>extraData</c>, Ethereum's first.</summary>
    public static IEnumerable<byte[]> HashedForms(byte[] extraData)
    {
        yield return extraData;
        if (ListOf(extraData) is [var vanity, var validators, var vote, _, _])
        {
            // QBFT hashes round 0 and no seals. Besu's IBFT 2.0 drops both members.
            yield return RlpItem.ListOf(vanity, validators, vote, RlpItem.Of(UInt256.Zero), RlpItem.ListOf()).Encode();
            yield return RlpItem.ListOf(vanity, validators, vote).Encode();
        }

        // GoQuorum's IBFT has its vanity before the list, and hashes the proposer's seal.
        if (extraData.Length > VanityLength && ListOf(extraData.AsSpan(VanityLength)) is [var signers, var proposerSeal, _])
            yield return [.. extraData[..VanityLength], .. RlpItem.ListOf(signers, proposerSeal, RlpItem.ListOf()).Encode()];
    }

    private static IReadOnlyList<RlpItem> ListOf(ReadOnlySpan<byte> bytes) =>
        Rlp.Decode(bytes).Is(out var item, out _) && item is RlpItem.List list ? list.Items : [];
}
