using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Ca;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>The CAs in the officer's own directory, open for one step.</summary>
internal sealed class OfficersDesk(Turn turn, GridAuthorities authorities, SecretBytes passphrase) : IDisposable
{
    public GridAuthorities Authorities { get; } = authorities;

    public SecretBytes Passphrase { get; } = passphrase;

    public static OfficersDesk Open(Turn turn)
    {
        var path = turn.Home.Authorities;
        if (!Directory.Exists(path))
            throw CommandEndedException.Usage(
                $"there is no CA directory {path}",
                "run this on the CA machine, beside 'ca', or give --home"
            );
        var passphrase = turn.PassphraseOf(path, () => CaDirectory.Passphrase(path, turn.PassphraseFile));
        return With(turn, passphrase, GridAuthorities.Open(path, new() { AskForPin = turn.Run.TypedPins.Ask }, turn.Run.Time));
    }

    /// <summary>Makes the CAs, unless the officer has: with keys on tokens, for one.</summary>
    public static OfficersDesk OpenOrCreate(Turn turn, GridDescription grid)
    {
        if (Directory.Exists(turn.Home.Authorities))
            return Open(turn);
        var options = new AuthorityOptions
        {
            Organization = grid.Name,
            Protection = turn.IsFast ? KeyProtection.UnsafeFast : KeyProtection.Standard,
        };
        var passphrase = turn.PassphraseOf(turn.Home.Authorities, () => PassphraseSource.ReadNew(turn.PassphraseFile, "the CA"));
        return With(turn, passphrase, GridAuthorities.Create(turn.Home.Prepared("ca"), grid.Clusters, options, passphrase, turn.Run.Time));
    }

    /// <summary>True once the CAs serve a grid that has nodes.</summary>
    public bool HasCertifiedNodes => Authorities.Issued.Any(issued => issued.Identity.Role == CertificateRole.Device);

    /// <summary>True for a key that has had certificates, and none that isn't revoked.</summary>
    public bool IsRevoked(CertificateKey key)
    {
        var earlier = Authorities.Issued.Where(issued => issued.KeyFingerprint == key.Fingerprint).ToList();
        return earlier.Count > 0 && earlier.TrueForAll(issued => issued.RevokedSince is not null);
    }

    /// <summary>Ends the command for a key that was revoked: its old fingerprint still matches its thief's files.</summary>
    public void CheckIsNotRevoked(CertificateIdentity identity, CertificateKey key)
    {
        if (IsRevoked(key))
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.CertificateRevoked.Name(),
                $"the folder's key of {identity} was revoked",
                "its holder must move that key's file out of their directory, delete their .pub or .csr file in the folder, and make a new one"
            );
    }

    /// <summary>Asks before <see cref="RevokeOthers"/> does anything.</summary>
    public void ConfirmRevocations(IEnumerable<(CertificateIdentity Identity, CertificateKey Key)> successors)
    {
        var replaced = successors.Where(each => OthersOf(each.Identity, each.Key).Count > 0).Select(each => each.Identity).ToList();
        if (replaced.Count == 0)
            return;
        var shown = new Report(new JsonObject()).Line($"this revokes the earlier certificates of {string.Join(", ", replaced)}, for good");
        Confirmation.AskOfficer(turn.Run, shown, turn.Yes, "revoke them?");
    }

    /// <summary>Revokes what an identity has for other keys than this one.</summary>
    public void RevokeOthers(CertificateIdentity identity, CertificateKey key)
    {
        foreach (var old in OthersOf(identity, key))
        {
            _ = Authorities.Revoke(old.Authority, old.Serial, RevocationReason.CessationOfOperation, Passphrase).OrEnd();
            turn.Did($"revoked certificate {old.Serial} of {identity}");
        }
    }

    /// <summary>Signs some CAs' lists anew, and puts the bundle into the folder.</summary>
    public TrustedAuthorities WriteBundle(IEnumerable<CertificateIdentity> refreshed)
    {
        foreach (var authority in refreshed)
            _ = Authorities.RefreshList(authority, Passphrase).OrEnd();
        DurableFile.Write(turn.Folder.Bundle, Authorities.Bundle().ToPem());
        return Authorities.Trusted().OrEnd();
    }

    public void Dispose()
    {
        Authorities.Dispose();
        Passphrase.Dispose();
    }

    private List<IssueRecord> OthersOf(CertificateIdentity identity, CertificateKey key) =>
        [
            .. from issued in Authorities.Issued
            where issued.Identity == identity && issued.KeyFingerprint != key.Fingerprint
            where issued is { RevokedSince: null, IssuerEndedSince: null }
            select issued,
        ];

    private static OfficersDesk With(Turn turn, SecretBytes passphrase, Outcome<GridAuthorities> opened)
    {
        if (opened.Refusal is not null)
            passphrase.Dispose();
        return new OfficersDesk(turn, opened.OrEnd(), passphrase);
    }
}
