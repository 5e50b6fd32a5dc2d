using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>An administrator decides by id, and believes neither relay nor silo.</summary>
public sealed class InboxTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Key = "--admin-cert \"$C/admin-1.pem\" --admin-key \"$C/admin-1.key\"";
    private const string Admin = $"{Key} --admin-passphrase-file \"$C/passphrase\"";

    [Fact]
    public async Task Relay_cannot_swap_the_request_behind_an_id()
    {
        var (asked, other) = (await Real.FileInvoiceAsync(), await Real.FileInvoiceAsync());
        var approve = $"vaultgrid approve {asked.Request.Id} {Admin} --yes";
        var twin = RequestDocument.Of(other.Request with { Id = asked.Request.Id, Purpose = "the relay's own" });
        var served = other;
        Relay.Change("GET /requests/*", status => status["request"] = Hex.Encode(served.Utf8.Span));

        await User.FailAsync($"{approve} --hash {other.Hash}", "another request");
        served = twin;
        await User.FailAsync(approve, "--yes with an id");
        await User.FailAsync($"{approve} --hash {asked.Hash}", "which no --hash names");
        var shown = await User.FailAsync($"vaultgrid approve {asked.Request.Id} {Admin}", "confirmed on a terminal");

        Assert.Contains("the relay's own", shown.Error, StringComparison.Ordinal);
        Assert.Contains(twin.Hash.ToString(), shown.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(asked.Hash.ToString(), shown.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Silo_cannot_have_a_rejected_request_signed()
    {
        var request = await Real.FileInvoiceAsync();

        await User.RunAsync($"vaultgrid reject {request.Request.Id} --reason 'paid already' {Admin} --yes");

        var call = new PerformCall(request.Utf8, Real.Requests.Approve(request, 2), default);
        Assert.Equal(RefusalCode.RequestRejected, (await Silo.Enclave(Node(1, 1)).AskAsync(call, Cancel)).Refusal?.Code);
    }

    [Fact]
    public async Task Reason_that_a_relay_made_up_stays_text()
    {
        var id = (await Real.FileInvoiceAsync()).Request.Id;
        await User.FailAsync($"vaultgrid reject {id} --reason \"$(printf 'a\\033[2Jb')\" {Admin} --yes", "visible text");
        await User.RunAsync($"vaultgrid reject {id} --reason '[red]<b>no</b>[/]' {Admin} --yes");
        Assert.Contains("[red]<b>no</b>[/]", (await User.RunAsync($"vaultgrid request status {id}")).Output, StringComparison.Ordinal);

        Relay.Change("GET /requests/*", status => status["rejections"]![0]!["reason"] = "a\u001b[2J\u202e\nstate: done");
        var shown = (await User.RunAsync($"vaultgrid request status {id}")).Output;

        Assert.DoesNotContain(shown, character => character is '\u001b' or '\u202e');
        Assert.DoesNotContain("\nstate: done", shown, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_sitting_takes_one_passphrase_and_goes_on_after_a_no()
    {
        RequestDocument[] requests = [await Real.FileInvoiceAsync(), await Real.FileInvoiceAsync(), await Real.FileInvoiceAsync()];
        var ids = string.Join(' ', requests.Select(request => request.Request.Id));
        var alone = $"env -u VAULTGRID_CLIENT_CERT -u VAULTGRID_CLIENT_KEY VAULTGRID_GRID={Real.Address.GetLeftPart(UriPartial.Authority)}";

        var run = await User.FailAsync(
            $"printf '%s\\nyes\\nno\\nyes\\n' \"$(cat \"$C/passphrase\")\" | {alone} script -qec 'vaultgrid approve {ids} {Key}' /dev/null",
            $"no approval of {requests[1].Request.Id}"
        );

        var approvals = await Task.WhenAll(
            requests.Select(async one => (await Real.Client.GetRequestAsync(one.Request.Id, Cancel)).Value.Approvals)
        );
        Assert.True(approvals is [1, 0, 1], run.Output);
    }
}
