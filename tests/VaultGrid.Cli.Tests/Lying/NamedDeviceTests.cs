using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The silo has a key of its own certified as node 1/3, by the real Cluster CA.</summary>
public sealed class NamedDeviceTests(LyingGrid grid) : LyingGridTest(grid)
{
    private static readonly NodeId Posed = Node(1, 3);

    private IEnclavePort Holder => Silo.Enclave(Node(1, 1));

    [Fact]
    public async Task Ca_refuses_a_request_for_another_key_than_the_host_shows()
    {
        using var stranger = new CertifiedStranger(Real, Posed);
        await File.WriteAllTextAsync(User.PathOf("3.csr"), PemEncoding.WriteString("CERTIFICATE REQUEST", stranger.Request), Cancel);
        const string Sign = "vaultgrid ca sign-device \"$C/ca\" 1/3 --request 3.csr --admins \"$C/admins.json\" --out 3.pem";

        await User.FailAsync($"{Sign} --device-key {Real.Node(Posed).DeviceKey}", "asks for another device key");

        Assert.False(File.Exists(User.PathOf("3.pem")));
        Assert.Contains("warning: the device key was not compared", (await User.RunAsync(Sign)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Stranger_gets_no_copy()
    {
        using var stranger = new CertifiedStranger(Real, Posed);
        var membership = (await Holder.AskAsync(new StatusCall(), Cancel)).Value.Membership;

        var answer = await Holder.AskAsync(stranger.AskForCopy(KeyId.Parse("treasury"), membership), Cancel);

        Assert.Equal(RefusalCode.NodeNotMember, answer.Refusal?.Code);
    }

    [Fact]
    public async Task Stranger_is_no_witness_of_a_record()
    {
        using var stranger = new CertifiedStranger(Real, Posed);
        await User.RunAsync("vaultgrid request new change-membership --cluster 1 --nodes 1,2 --purpose test --out fewer.json");
        var request = RequestDocument.Parse(await File.ReadAllBytesAsync(User.PathOf("fewer.json"), Cancel)).Value;
        var document = await File.ReadAllBytesAsync(User.PathOf("fewer.document.json"), Cancel);

        var answer = await Holder.AskAsync(new LearnCall([stranger.Witness(request, Real.Requests.Approve(request, 2), document)]), Cancel);

        Assert.Equal(RefusalCode.NodeNotMember, answer.Refusal?.Code);
    }

    [Theory]
    [InlineData("1/1,1/2,1/3", RefusalCode.NodeNotMember)]
    [InlineData("1/3,2/1,2/2", RefusalCode.SessionMismatch)]
    public async Task Stranger_gets_no_share(string holders, RefusalCode code)
    {
        using var stranger = new CertifiedStranger(Real, Posed);
        await User.RunAsync(
            $"vaultgrid key create split --custody shared --holders {holders} {GridUser.Admins} --purpose test --out new.json"
        );
        var request = RequestDocument.Parse(await File.ReadAllBytesAsync(User.PathOf("new.json"), Cancel)).Value;
        var policy = await File.ReadAllBytesAsync(User.PathOf("new.document.json"), Cancel);
        KeyHolder[] members =
        [
            .. holders
                .Split(',')
                .Select(NodeId.Parse)
                .Select(node => node == Posed ? stranger.Device : new KeyHolder(node, Real.Node(node).DeviceKey!.Value)),
        ];
        var plan = new CeremonyPlan(request.Hash, CeremonyKind.Generate, default, default, request.Hash, members, [0, 1, 2], [0, 1, 2], 1);

        var opening = new OpenCeremonyCall(
            plan.ToBytes(),
            [stranger.SessionKey()],
            request.Utf8,
            Real.Requests.Approve(request, 2),
            policy
        );
        var refusal = (await Silo.Enclave(members[1].Node).AskAsync(opening, Cancel)).Refusal;

        Assert.Equal(code, refusal?.Code);
        Assert.Contains("device key", refusal!.Detail, StringComparison.Ordinal);
    }
}
