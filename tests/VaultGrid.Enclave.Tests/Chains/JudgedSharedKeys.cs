using System.Security.Cryptography;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Enclave.Tests;

/// <summary>Ed25519 keys of four enclaves. Any two of them are drawn for each signature, as a silo that wants past a total would.</summary>
internal sealed class JudgedSharedKeys(SharedGrid grid, Random random) : IJudgedKeys
{
    private CertifiedVersion? _version;

    public TestGrid Grid => grid.Grid;

    public ClusterSet? Clusters => ClusterSet.Of(1, 2);

    public async Task<Hash256> CreateAsync(KeyPolicy policy)
    {
        _version = (await grid.Generate(KeyKind.Ed25519, policy: policy).RunAsync()).Certified;
        return _version.Version.Key;
    }

    public Task<string> AccountAsync(Hash256 key, DerivationPath path)
    {
        var shared = SharedKey.Parse(KeyKind.Ed25519.Group(), _version!.Version.Shared.Span).Value;
        return Task.FromResult(Base58Text.Encode(SigningKey.Of(FrostSuite.Ed25519, shared).Derive(path.Steps).Value.Encoded));
    }

    public async Task<Outcome<IReadOnlyList<KeySignature>>> SignAsync(PerformCall call, int parts)
    {
        var signatures = new List<KeySignature>();
        for (var number = 0; number < parts; number++)
        {
            var signers = grid.All.OrderBy(_ => random.Next()).Take(2).Order(StringComparer.Ordinal).ToArray();
            var asked = new RequestPart(call.Request, call.Document, number).ToBytes();
            var session = await new SharedSession(grid, _version!, FrostProtocol.Name, signers).PlanAsync(
                SessionPurpose.Request,
                SHA256.HashData(asked)
            );
            foreach (var signer in signers)
            {
                if (!(await grid[signer].TryAsync(session.Opening(asked, call.Approvals))).Is(out var opened, out var refusal))
                    return refusal;
                session.Commitments.AddRange(opened.Packets);
            }

            var answer = await session.SignAsync(signers[0], asked);
            signatures.Add(new KeySignature(answer.PublicKey, answer.Signature));
        }

        return signatures;
    }

    public ValueTask DisposeAsync() => grid.DisposeAsync();
}
