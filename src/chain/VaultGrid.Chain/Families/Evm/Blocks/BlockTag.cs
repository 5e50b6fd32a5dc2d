namespace VaultGrid.Chain.Evm;

/// <summary>The block whose state is asked for. The default is <see cref="Latest"/>.</summary>
public readonly record struct BlockTag
{
    private readonly string? _name;

    private BlockTag(string? name, ulong? number = null) => (_name, Number) = (name, number);

    /// <summary>The newest block that a quorum of nodes has.</summary>
    public static BlockTag Latest => default;

    /// <summary>The newest block, and what waits in the nodes' pools.</summary>
    public static BlockTag Pending => new("pending");

    /// <summary>The newest block that is unlikely to be reorganised.</summary>
    public static BlockTag Safe => new("safe");

    /// <summary>The newest block that the chain's consensus has finalised.</summary>
    public static BlockTag Finalized => new("finalized");

    internal ulong? Number { get; }

    /// <summary>The block with a number.</summary>
    public static BlockTag At(ulong number) => new(null, number);

    /// <summary>As JSON-RPC writes it.</summary>
    public override string ToString() => Number is { } number ? EvmJson.Quantity(number) : _name ?? "latest";
}
