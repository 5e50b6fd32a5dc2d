using System.Globalization;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides;

/// <summary>Somebody with a part in a guide, as <c>--as</c> names them.</summary>
internal sealed record Participant(string Name)
{
    /// <summary>Keeps the CAs, offline.</summary>
    public static readonly Participant Officer = new("officer");

    /// <summary>Calls the grid. Nobody else has to.</summary>
    public static readonly Participant Operator = new("operator");

    public bool IsAdmin => Name.StartsWith("admin/", StringComparison.Ordinal);

    public bool IsHost => Name.StartsWith("host/", StringComparison.Ordinal);

    /// <summary>An administrator's number, or the name of a client or host.</summary>
    public string Id => Name[(Name.IndexOf('/', StringComparison.Ordinal) + 1)..];

    /// <summary>The beginning of the names of their files in the folder.</summary>
    public string Stem => Name.Replace('/', '-');

    public static Participant Admin(int number) => new(string.Create(CultureInfo.InvariantCulture, $"admin/{number}"));

    public static Participant Client(string name) => new($"client/{name}");

    /// <summary>A client who uses the console.</summary>
    public static Participant Person(string name) => new($"person/{name}");

    public static Participant Host(string name) => new($"host/{name}");

    public static Participant Of(PolicyAdmin admin) => new(admin.Identity[CertificateIdentity.Scheme.Length..]);

    public override string ToString() => Name;
}
