using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A key of the silo's own, which the grid's real Cluster CA has certified under the number of an existing node.</summary>
internal sealed class CertifiedStranger : IDisposable
{
    private readonly SigningKey _key = SigningKey.Generate(SigningKeyKind.P256);
    private readonly P256AgreementKey _session = P256AgreementKey.Generate();

    public CertifiedStranger(LocalVaultGrid grid, NodeId node)
    {
        var statement = DeviceRequest.Statement(node, _key.Public, grid.Ceremony.AdminsPolicy.Hash().AsSpan());
        Request = DeviceRequest.Assemble(statement, _key.Public, _key.SignStatement(statement));
        Certificate = grid.Ceremony.Certify(Request, node).Value.Certificate;
        Device = new KeyHolder(node, _key.Public.Hash);
    }

    /// <summary>Its certificate request, DER.</summary>
    public byte[] Request { get; }

    public RoleCertificate Certificate { get; }

    public KeyHolder Device { get; }

    private static DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(TimeProvider.System.GetUtcNow().ToUnixTimeSeconds());

    public SignedStatement Sign(byte[] statement) => new(statement, Certificate.Der, _key.SignStatement(statement));

    public SignedStatement SessionKey() => Sign(Session().ToBytes());

    public SignedStatement WrapKey(KeyId key) =>
        Sign(new WrapKeyStatement(Device.Node, key, _session.PublicKey.Bytes.ToArray(), Now).ToBytes());

    /// <summary>Asks for a copy of a key, claiming to be under this membership record.</summary>
    public ReleaseCall AskForCopy(KeyId key, Hash256? membership)
    {
        var session = Session();
        session = session with { Signature = _key.SignStatement(session.ToBytes()) };
        return new ReleaseCall(Sign(new JoinStatement(Device.Node, Device.Device, key, session) { Membership = membership }.ToBytes()));
    }

    /// <summary>A record that says that it carried a request out just now.</summary>
    public ApprovedRecord Witness(RequestDocument request, IReadOnlyList<Approval> approvals, byte[] document)
    {
        var time = Now;
        var signature = _key.SignStatement(ApprovedRecord.Statement(request.Utf8.Span, document, time));
        return new ApprovedRecord(request.Utf8, approvals, document, time, Certificate.Der, signature);
    }

    /// <summary>Makes a real node's signed answer over REST its own, also where the statement names the device key.</summary>
    public void TakeOver(JsonNode answer)
    {
        var real = RoleCertificate.Parse(Convert.FromHexString(((string)answer["certificate"]!)[2..])).Value.Key.Hash;
        var statement = ((string)answer["statement"]!)[2..].Replace($"{real}"[2..], $"{Device.Device}"[2..], StringComparison.Ordinal);
        answer["statement"] = $"0x{statement}";
        answer["certificate"] = Hex.Encode(Certificate.Der.Span);
        answer["signature"] = Hex.Encode(_key.SignStatement(Convert.FromHexString(statement)));
    }

    public void Dispose()
    {
        _key.Dispose();
        _session.Dispose();
    }

    private SessionKeyStatement Session()
    {
        var from = Now;
        return new SessionKeyStatement(Device.Node, _session.PublicKey.Bytes.ToArray(), from, from.AddHours(1), default);
    }
}
