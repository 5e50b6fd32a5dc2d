using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// What a client believes of a key whose hash it knows, where devices that hold nothing of it, but are certified, say otherwise.
/// </summary>
public sealed class VerifiedKeyTests
{
    [Fact]
    public async Task Another_public_side_than_the_birth_record_and_the_version_name_is_refused()
    {
        await using var grid = await SharedGrid.StartAsync();
        var real = await grid.Generate(KeyKind.Dise, policy: grid.Policy(KeyKind.Dise, "real")).RunAsync();
        var other = await grid.Generate(KeyKind.Dise, policy: grid.Policy(KeyKind.Dise, "other")).RunAsync();
        LyingDevice[] devices =
        [
            .. ((string[])["1/6", "1/7", "1/8", "2/7", "2/8"]).Select(id => new LyingDevice(
                grid.Grid.Leaf(grid.Grid.Clusters[id[0] - '1'], CertificateIdentity.Device(NodeId.Parse(id)))
            )),
        ];
        KeyHolder[] holders =
        [
            .. devices.Select(device => new KeyHolder(
                device.Node,
                new Hash256(RoleCertificate.Parse(device.Certificate.Span).Value.Key.SpkiHash.Span)
            )),
        ];
        var version = real.Certified.Version with { Holders = holders[..4] };
        Assert.Null(Verify(version).Refusal);

        // One thing wrong each time, and all of it signed: the key, its number, n, f.
        Refuses(version with { Shared = other.Certified.Version.Shared, PublicKey = other.Certified.Version.PublicKey });
        Refuses(version with { Number = 2 });
        Refuses(version with { Holders = holders });
        Refuses(version with { Holders = holders, Faulty = 2 });
        Refuses(version with { Holders = [holders[0], holders[1], holders[1] with { Device = holders[2].Device }, holders[3]] });

        void Refuses(KeyVersion lie) => Assert.Equal(RefusalCode.SessionMismatch, Verify(lie).Refusal?.Code);

        Outcome<VerifiedKey> Verify(KeyVersion told)
        {
            var now = DateTimeOffset.FromUnixTimeSeconds(grid.Grid.Now.ToUnixTimeSeconds());
            var liars = devices[..told.Holders.Count];
            var certified = new CertifiedVersion(
                told,
                [
                    .. liars.Select(
                        (device, i) => new VersionVote((byte)(i + 1), device.Certificate, device.SignBytes(VersionVote.Statement(told)))
                    ),
                ]
            );
            var said = liars.Select(
                (device, i) => device.Sign(new ShareStatement(device.Node, now, certified, (byte)(i + 1), ShareState.Held, false).ToBytes())
            );
            var (versionBytes, evidence) = (new WireWriter(), new WireWriter());
            CertifiedVersion.Write(versionBytes, certified);
            KeyEvidence.Write(evidence, real.Evidence);
            var authorities = TrustedAuthorities
                .Pin(grid.Grid.Root.Der)
                .Then(root => AuthorityBundle.Parse(grid.Grid.Bundle()).Then(bundle => root.TryAdd(bundle, now)))
                .Value;
            DeviceStatement[] statements =
            [
                .. said.Select(statement => new DeviceStatement(statement.Statement, statement.Certificate, statement.Signature)),
            ];
            return VerifiedKey.Verify(
                real.Key,
                new SharedKeyEvidence(versionBytes.ToArray(), evidence.ToArray(), statements),
                authorities,
                now
            );
        }
    }
}
