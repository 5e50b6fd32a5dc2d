namespace VaultGrid.Chain;

public sealed partial class ChainSettings
{
    /// <summary>The id of an EVM chain (EIP-155). A node that reports another one isn't used.</summary>
    public ulong? ChainId { get; set; }

    /// <summary>EVM: the name of the profile by which blocks are read. The wallet watches no chain that has none.</summary>
    /// <value>That of a well-known chain.</value>
    public string? Profile { get; set; }

    /// <summary>EVM: the most blocks in a page of logs.</summary>
    public int LogRange { get; set; } = 2000;

    /// <summary>EVM: whether blocks are traced, which finds the coin that contracts pay.</summary>
    public bool Traces { get; set; } = true;

    /// <summary>EVM: up to this many watched addresses, their balances stand in for the traces that a block lacks.</summary>
    public int BalanceAddresses { get; set; } = 5000;

    /// <summary>EVM: the contract whose <c>getL1Fee(bytes)</c> tells what a rollup charges for a transaction's data.</summary>
    /// <value>The OP Stack's, where the chain has it.</value>
    public string? DataFeeOracle
    {
        get;
        set => field = WrittenAddress.ReadEthereum(value).Is(out var address, out _) ? address.ToString() : value;
    }

    /// <summary>An EVM chain with these nodes and all defaults.</summary>
    public static ChainSettings Evm(ulong chainId, params IEnumerable<Uri> nodes) =>
        new() { ChainId = chainId, Nodes = [.. nodes.Select(url => new NodeSettings { Url = url })] };
}
