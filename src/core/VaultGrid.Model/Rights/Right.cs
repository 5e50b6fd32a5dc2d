namespace VaultGrid.Model.Rights;

/// <summary>What a caller may ask of the grid. None of it takes the place of an approval.</summary>
[Flags]
public enum Right
{
    /// <summary>Nothing.</summary>
    None = 0,

    /// <summary>Read public data: nodes, keys, addresses, requests, Trusts.</summary>
    See = 1,

    /// <summary>File requests and bring approvals to them.</summary>
    File = 2,

    /// <summary>Have approved requests and signed calls carried out.</summary>
    Execute = 4,

    /// <summary>Read the audit log, audit keys, obtain audit signatures.</summary>
    Audit = 8,

    /// <summary>Keep things running: provision, certify, synchronise, repair, publish lists, file and seal Trusts.</summary>
    Operate = 16,

    /// <summary>All of them.</summary>
    All = See | File | Execute | Audit | Operate,
}
