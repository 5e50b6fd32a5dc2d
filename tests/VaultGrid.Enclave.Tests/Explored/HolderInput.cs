namespace VaultGrid.Enclave.Tests;

/// <summary>Something that happens to one holder of a key.</summary>
/// <param name="Act">What.</param>
/// <param name="Which">In which of the two ceremonies.</param>
/// <param name="Others">How many other holders' words come with it.</param>
/// <param name="Against">How many more say that they have sealed another version.</param>
/// <param name="Cut">Not 0: the power fails after so many of its writes, and no answer leaves.</param>
internal sealed record HolderInput(HolderAct Act, int Which = 0, int Others = 0, int Against = 0, int Cut = 0)
{
    /// <summary>True for what nobody can count on.</summary>
    public bool IsFailure => Cut > 0 || Act is HolderAct.Crash or HolderAct.PowerFailure;

    public override string ToString() =>
        Act >= HolderAct.Deadline
            ? $"{Act}"
            : $"{Act} {(char)('A' + Which)}{(Others > 0 ? $" of {Others}" : "")}{(Against > 0 ? $", {Against} for another version" : "")}{(Cut > 0 ? $", cut after write {Cut}" : "")}";
}

internal enum HolderAct
{
    Open,

    /// <summary>Opened without anybody's session key: no old share is dealt yet.</summary>
    OpenAlone,
    Close,
    Dealings,
    Acknowledgements,

    /// <summary>Other dealers are proposed than those whose version it has sealed.</summary>
    OtherDealers,
    Seals,
    Votes,

    /// <summary>A settlement halts it; with the words of three others, it learns that the request makes no version.</summary>
    Withdrawals,
    Certificate,
    Deadline,
    Crash,
    PowerFailure,
}
