using VaultGrid.Ceremony.Keys;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <summary>How a grid's authorities are made and how long what they issue lasts.</summary>
public sealed record AuthorityOptions
{
    /// <summary>120 days: a missed quarterly visit is announced, and leaves 25 days.</summary>
    public static TimeSpan FirstListLifetime { get; } = TimeSpan.FromDays(120);

    /// <summary>400 days: the Root's key leaves its safe once a year.</summary>
    public static TimeSpan FirstRootListLifetime { get; } = TimeSpan.FromDays(400);

    /// <summary>The organisation in every certificate's subject, for people alone.</summary>
    /// <value><c>VaultGrid</c>.</value>
    public string Organization { get; init; } = "VaultGrid";

    /// <summary>The CAs' keys.</summary>
    /// <value>P-256.</value>
    public SigningKeyKind KeyKind { get; init; } = SigningKeyKind.P256;

    /// <summary>The CAs to be made whose keys are on tokens already.</summary>
    /// <value>None: each gets a new key file.</value>
    public IReadOnlyDictionary<CertificateIdentity, Pkcs11Uri> TokenKeys { get; init; } = new Dictionary<CertificateIdentity, Pkcs11Uri>();

    /// <summary>Gets the PIN for a CA's key whose URI has no <c>pin-source</c>.</summary>
    /// <value>None: such a key is refused.</value>
    public AskForPin? AskForPin { get; init; }

    /// <summary>Whether new CAs write URIs as RFC 5280 asks. Version 0.1.0 can't read those.</summary>
    /// <value>True.</value>
    public bool QualifiesUris { get; init; } = true;

    /// <summary>How private key files are encrypted.</summary>
    /// <value>600,000 rounds.</value>
    public KeyProtection Protection { get; init; } = KeyProtection.Standard;

    /// <summary>The root's validity, at most 20 years.</summary>
    /// <value>20 years of 365 days.</value>
    public TimeSpan RootValidity { get; init; } = TimeSpan.FromDays(7300);

    /// <summary>The other CAs' validity, at most 10 years.</summary>
    /// <value>10 years of 365 days.</value>
    public TimeSpan AuthorityValidity { get; init; } = TimeSpan.FromDays(3650);

    /// <summary>Other certificates' validity, at most 2 years.</summary>
    /// <value>1 year of 365 days.</value>
    public TimeSpan LeafValidity { get; init; } = TimeSpan.FromDays(365);

    /// <summary>How long a revocation list lasts until it is overdue, in a directory that was made without a lifetime.</summary>
    /// <value>7 days.</value>
    public TimeSpan ListValidity { get; init; } = TimeSpan.FromDays(7);

    /// <summary>A new lifetime for the lists of the CAs below the root. A CA that writes a list with it remembers it.</summary>
    /// <value>None: each keeps its own, and a new directory takes <see cref="FirstListLifetime"/>.</value>
    public TimeSpan? ListLifetime { get; init; }

    /// <summary>The same for the root's list.</summary>
    /// <value>None: it keeps its own, and a new directory takes <see cref="FirstRootListLifetime"/>.</value>
    public TimeSpan? RootListLifetime { get; init; }

    /// <summary>The key file of the newest Root, where it is kept outside the directory.</summary>
    /// <value>None: it is in the Root's folder, or not at hand.</value>
    public string? RootKeyFile { get; init; }
}
