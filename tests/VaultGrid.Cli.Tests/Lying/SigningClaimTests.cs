using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;
using static VaultGrid.Cli.Tests.Lying.DomainDesk;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The grid tries to get a signature that a key's policy doesn't allow. Every attempt reaches a real enclave.</summary>
public sealed class SigningClaimTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Payee = "0x70997970c51812dc3a010c7d01b50e0d17dc79c8";
    private const string Thief = "0x6666666666666666666666666666666666666666";
    private const string Account = "m/44'/60'/0'/0/0";

    [Fact]
    public async Task Silo_cannot_move_approvals_to_another_payment()
    {
        var approved = await User.ApprovedAsync(await PayAsync("treasury", Payee));
        ChangePerform(call => call with { Request = Redirected(call.Request.Span) });

        await User.FailAsync($"vaultgrid sign {approved} --json", "approval.invalid");
        AssertNothingSigned();
    }

    [Fact]
    public async Task Silo_cannot_count_one_administrator_twice()
    {
        var approved = await User.ApprovedAsync(await PayAsync("treasury", Payee));
        var again = Real.Ceremony.Admins[0].Approve(Request(approved));
        ChangePerform(call => call with { Approvals = [Real.Ceremony.Admins[0].Approve(Request(approved)), again] });

        await User.FailAsync($"vaultgrid sign {approved} --json", "\"approval.");
        AssertNothingSigned();
    }

    [Fact]
    public async Task Admin_CA_gains_no_approvals()
    {
        var request = Request(await User.ApprovedAsync(await PayAsync("treasury", Thief), approvals: 0));

        var refusal = await RefusalAsync(new PerformCall(request.Utf8, [Forged(request, 1), Forged(request, 2)], default));

        Assert.Equal(RefusalCode.ApprovalStranger, refusal.Code);
    }

    [Fact]
    public async Task Silo_cannot_have_a_path_signed_that_the_policy_leaves_out()
    {
        var request = Request(await User.ApprovedAsync(await PayAsync("treasury", Payee, "m/44'/60'/0'/1/0"), approvals: 0));

        var refusal = await RefusalAsync(new PerformCall(request.Utf8, Real.Requests.Approve(request, 2), default));

        Assert.Equal(RefusalCode.PolicyPath, refusal.Code);
    }

    [Fact]
    public async Task Silo_cannot_use_the_approvals_of_a_replaced_policy()
    {
        await User.EnactAsync($"vaultgrid key create handed-over --cluster 1 {GridUser.Admins}");
        var request = Request(await User.ApprovedAsync(await PayAsync("handed-over", Thief), approvals: 0));
        var call = new PerformCall(request.Utf8, Real.Requests.Approve(request, 2), default);
        Assert.IsType<Performed.Signed>((await Silo.Enclave(Node(1, 1)).AskAsync(call, Cancel)).Value);

        await User.EnactAsync("vaultgrid key policy 1/handed-over --quorum 1 --admin \"$C/admin-3.pem\"");

        Assert.Equal(RefusalCode.PolicySuperseded, (await RefusalAsync(call)).Code);
    }

    [Fact]
    public async Task Approver_is_shown_the_payment_that_the_relay_put_in()
    {
        var file = await User.ApprovedAsync(await PayAsync("treasury", Payee), approvals: 0);
        await User.RunAsync($"vaultgrid request submit {file}");
        Relay.Change("GET /requests/*", status => status["request"] = Hex.Encode(Redirected(Request(file).Utf8.Span)));

        var shown = await User.RunAsync($"vaultgrid request fetch {Request(file).Request.Id} --out fetched.json");

        Assert.Contains(Thief, shown.Output, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain(Payee, shown.Output, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Stolen_client_key_pays_only_what_the_rules_permit()
    {
        await CreateHotKeyAsync("hot-stolen");

        var refusal = await RefusalAsync(await OwnCallAsync("hot-stolen", Thief, ""));

        Assert.Equal(RefusalCode.PolicyRules, refusal.Code);
    }

    [Fact]
    public async Task Relay_CA_gains_no_signature_under_a_permitted_name()
    {
        await CreateHotKeyAsync("hot-twin");
        await new DomainDesk(User).IssueAsync("twin", "client local");

        var refusal = await RefusalAsync(await OwnCallAsync("hot-twin", Payee, As("twin")));

        Assert.Equal(RefusalCode.CallDenied, refusal.Code);
    }

    private static byte[] Bytes(JsonNode? hex) => Convert.FromHexString(((string?)hex ?? "0x")[2..]);

    private static byte[] Redirected(ReadOnlySpan<byte> request) =>
        Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(request).Replace(Payee[2..], Thief[2..], StringComparison.Ordinal));

    /// <summary>The command that writes the request for a payment.</summary>
    private async Task<string> PayAsync(string key, string to, string path = Account)
    {
        var transaction = new JsonObject
        {
            ["chainId"] = "1",
            ["nonce"] = "0",
            ["to"] = to,
            ["value"] = "1000",
            ["maxFeePerGas"] = "1000",
            ["maxPriorityFeePerGas"] = "1000",
            ["gas"] = "21000",
        };
        await File.WriteAllTextAsync(User.PathOf("tx.json"), transaction.ToJsonString(), Cancel);
        return $"vaultgrid request new sign-ethereum --cluster 1 --key {key} --path \"{path}\" --transaction tx.json";
    }

    // The grid's client may pay the payee without approvals.
    private async Task CreateHotKeyAsync(string key)
    {
        var rules = $"token eip155:1/coin ETH 18\nlist payees {Payee}\npermit transfer to payees each 0.1 ETH fee 0.01 ETH by local\n";
        await File.WriteAllTextAsync(User.PathOf("rules.txt"), rules, Cancel);
        await User.EnactAsync($"vaultgrid key create {key} --cluster 1 {GridUser.Admins} --permit \"$C/client.pem\" --rules rules.txt");

        // Every enclave is asked later, and the last copies are made after the answer.
        await User.RunAsync("vaultgrid cluster sync 1");
        await User.RunAsync($"vaultgrid sign {await User.ApprovedAsync(await PayAsync(key, Payee), approvals: 0)} --own-call");
    }

    // The relay takes a client's signed call past the silo's own checks.
    private async Task<PerformCall> OwnCallAsync(string key, string to, string caller)
    {
        var file = await User.ApprovedAsync(await PayAsync(key, to), approvals: 0);
        PerformCall? taken = null;
        Relay.On("POST /requests*", call =>
        {
            taken = new PerformCall(Bytes(call.Json["request"]), [], Bytes(call.Json["document"]));
            return Task.FromResult(RelayAnswer.Refused(RefusalCode.KeyUnknown));
        });
        await User.FailAsync($"vaultgrid sign {file} --own-call {caller}", "says the lying relay");
        return taken!;
    }

    private RequestDocument Request(string arguments) =>
        RequestDocument.Parse(File.ReadAllBytes(User.PathOf(arguments.Split(' ')[0]))).Value;

    private Approval Forged(RequestDocument request, uint admin)
    {
        var (certificate, key) = Real.Ceremony.Certify(CertificateIdentity.Admin(admin));
        using (key)
            return Approver.Approve(request, certificate, key).Value;
    }

    private void ChangePerform(Func<PerformCall, PerformCall> edit) =>
        Silo.ChangeCall(null, EnclaveCallKind.Perform, call => call.Instead(edit(call.Read(PerformCall.Read))));

    private void AssertNothingSigned() =>
        Assert.All(Silo.Seen.Where(seen => seen.Call.Kind == EnclaveCallKind.Perform), seen => Assert.NotNull(seen.Answer.Refusal));

    /// <summary>Sends a call to every node of the cluster, which all must refuse alike.</summary>
    private async Task<Refusal> RefusalAsync(PerformCall call)
    {
        var answers = await Task.WhenAll(((uint[])[1, 2, 3]).Select(node => Silo.Enclave(Node(1, node)).AskAsync(call, Cancel)));
        return Assert.IsType<Refusal>(Assert.Single(answers.Select(answer => answer.Refusal).DistinctBy(refusal => refusal?.Code)));
    }
}
