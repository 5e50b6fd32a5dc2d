namespace VaultGrid.Chain;

/// <summary>Something that the wallet asks of a blockchain node.</summary>
/// <param name="Method">The method of JSON-RPC.</param>
/// <param name="Weight">How much its lack matters.</param>
/// <param name="Without">What follows where the nodes lack it, in sentences.</param>
public sealed record NodeNeed(string Method, NeedWeight Weight, string Without)
{
    /// <summary>How the method is called, where nodes offer it in some ways and not in others.</summary>
    public string? Use { get; init; }
}

/// <summary>How much the wallet depends on a <see cref="NodeNeed"/>.</summary>
public enum NeedWeight
{
    /// <summary>The wallet has another way.</summary>
    Optional,

    /// <summary>Payments and deposits go on, but a safeguard is lost.</summary>
    Wanted,

    /// <summary>Payments or deposits stop.</summary>
    Required,
}
