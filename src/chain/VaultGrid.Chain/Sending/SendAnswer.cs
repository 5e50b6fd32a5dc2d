namespace VaultGrid.Chain;

/// <summary>What the nodes said to a signed transaction.</summary>
/// <remarks>
/// No verdict proves that it will never be mined: whoever has seen it can send it again, until its nonce or one of its inputs is spent in a
/// final block.
/// </remarks>
/// <param name="Verdict">What to decide by.</param>
/// <param name="Detail">The nodes' words, for people.</param>
public sealed record SendAnswer(SendVerdict Verdict, string Detail)
{
    /// <summary>True where a node has the transaction.</summary>
    public bool IsAccepted => Verdict is SendVerdict.Accepted or SendVerdict.AlreadyKnown;
}

/// <summary>The answers of all kinds of nodes, by what the sender does next.</summary>
public enum SendVerdict
{
    /// <summary>It may have arrived or not. Send the same bytes again.</summary>
    Unknown,

    /// <summary>A node took it.</summary>
    Accepted,

    /// <summary>A node had it before.</summary>
    AlreadyKnown,

    /// <summary>Its nonce or an input is used up, perhaps by itself. Ask for its status.</summary>
    Spent,

    /// <summary>Another one waits in its place, and this one doesn't pay enough more.</summary>
    ReplacementUnderpriced,

    /// <summary>It pays less than the nodes take now. Wait, or speed it up.</summary>
    Underpriced,

    /// <summary>The account can't pay for it now.</summary>
    InsufficientFunds,

    /// <summary>Its nonce is too far ahead, or the nodes lack its parent. Send the earlier ones first.</summary>
    NonceGap,

    /// <summary>The nodes have no room for it now.</summary>
    PoolFull,

    /// <summary>The nodes refuse it for another reason.</summary>
    Rejected,
}
