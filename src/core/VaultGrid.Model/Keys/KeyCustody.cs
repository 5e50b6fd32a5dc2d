namespace VaultGrid.Model;

/// <summary>How a key's secret is held.</summary>
public enum KeyCustody
{
    /// <summary>Every node of one cluster has a copy of the whole key: <c>copied</c>.</summary>
    Copied,

    /// <summary>A dealer split the key among clusters. Every node has a copy of its cluster's share: <c>dealt</c>.</summary>
    Dealt,

    /// <summary>Nodes generated the key together. Each has a share of its own, and none ever has the key: <c>shared</c>.</summary>
    Shared,

    /// <summary>The key lies in a Domain, encrypted to the enclaves of a Trust. It has no <see cref="KeyKind"/>: <c>domain</c>.</summary>
    Domain,

    /// <summary>A user's own key on isolated nodes, whole or in shares. No grid knows it: <c>isolated</c>.</summary>
    Isolated,
}

/// <summary>The names of <see cref="KeyCustody"/>.</summary>
public static class KeyCustodies
{
    /// <summary>The name on the command line and in output.</summary>
    public static string Name(this KeyCustody custody) =>
        custody switch
        {
            KeyCustody.Copied => "copied",
            KeyCustody.Dealt => "dealt",
            KeyCustody.Shared => "shared",
            KeyCustody.Domain => "domain",
            KeyCustody.Isolated => "isolated",
            _ => throw new ArgumentOutOfRangeException(nameof(custody), custody, "Not a custody."),
        };

    /// <summary>Reads a name.</summary>
    public static bool TryParse(string text, out KeyCustody custody)
    {
        custody = Array.Find(Enum.GetValues<KeyCustody>(), candidate => candidate.Name() == text);
        return custody.Name() == text;
    }
}
