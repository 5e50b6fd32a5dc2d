using Net.Pkcs11Interop.Common;
using VaultGrid.Agent.Pkcs11;
using VaultGrid.Pkcs11;
using static VaultGrid.Agent.Tests.Pkcs11.LoadedModule;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>The module against a scripted agent, which counts requests and can answer wrongly.</summary>
[Collection<TokenTurns>]
public sealed class ModuleCacheTests(AgentGrid grid)
{
    public static TheoryData<string> WrongAnswers =>
        [
            "", // nothing
            "00000000", // half a header
            "00000000ffffffff", // an output beyond the limit
            "000000004000000001", // an output that is cut short
            "000000000100000001", // a signature of one byte
            "060000000100000001", // a failure with output
        ];

    [Fact]
    public async Task A_thousand_keys_are_listed_from_one_answer()
    {
        var key = (await TokenSite.OfAsync(grid)).P256;
        var contents = new TokenContents([
            .. Enumerable.Range(0, 1000).Select(n => key with { Label = $"key-{n}", Id = new Guid(n, 0, 0, new byte[8]) }),
        ]);
        using var agent = new ScriptedAgent(grid, request => ScriptedAgent.Ok(request.DataLength == 0 ? contents.List.Span : []));
        using var module = new LoadedModule(agent.Path);
        using var session = module.Open();

        var keys = session.FindAllObjects([Factories.ObjectAttributeFactory.Create(CKA.CKA_CLASS, CKO.CKO_PRIVATE_KEY)]);
        var asked = agent.Requests.Count;
        var labels = keys.ConvertAll(found => session.GetAttributeValue(found, [CKA.CKA_LABEL])[0].GetValueAsString());

        Assert.Equal(contents.Keys.Select(listed => listed.Name), labels);
        Assert.Equal(asked, agent.Requests.Count);
        Assert.Single(agent.Requests, request => request.DataLength == 0);
    }

    [Theory, MemberData(nameof(WrongAnswers))]
    public async Task A_wrong_answer_is_a_device_error_and_the_request_is_not_repeated(string answer)
    {
        var key = (await TokenSite.OfAsync(grid)).P256;
        var list = ScriptedAgent.Ok(new TokenContents([key]).List.Span);
        using var agent = new ScriptedAgent(grid, request =>
            request.Kind == RequestKind.ListObjects ? list : Convert.FromHexString(answer)
        );
        using var module = new LoadedModule(agent.Path);
        using var session = module.Open();

        // Pkcs11Interop asks for the length first, and that must not reach the agent either.
        AssertFails(CKR.CKR_DEVICE_ERROR, () => session.Sign(Mechanism(CKM.CKM_ECDSA), Pair(session, key.Name).Private, new byte[32]));

        Assert.Single(agent.Requests, request => request.Kind == RequestKind.Sign);
    }

    [Fact]
    public async Task Keys_stay_listed_while_the_agent_is_down()
    {
        var key = (await TokenSite.OfAsync(grid)).P256;
        using var agent = new ScriptedAgent(grid, _ => ScriptedAgent.Ok(new TokenContents([key]).List.Span));
        using var module = new LoadedModule(agent.Path);
        using var session = module.Open();

        File.Delete(agent.Path);

        AssertFails(CKR.CKR_DEVICE_ERROR, () => session.Sign(Mechanism(CKM.CKM_ECDSA), Pair(session, key.Name).Private, new byte[32]));
    }

    [Fact]
    public async Task A_malformed_list_leaves_the_slots_empty()
    {
        var site = await TokenSite.OfAsync(grid);
        using var agent = new ScriptedAgent(grid, _ => ScriptedAgent.Ok(new TokenContents([site.P256]).List.Span[..^1]));

        var said = await site.RunAsync("pkcs11-tool --module $MODULE --list-slots", $"VAULTGRID_AGENT={agent.Path}");

        Assert.Contains("(empty)", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Module_does_not_take_another_user_for_the_agent()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can be another user");
        var folder = Directory.CreateTempSubdirectory("squatter");
        try
        {
            File.Copy(TokenSite.Module, Path.Combine(folder.FullName, "module.so"));

            // It answers one request with a list of no objects, and says how many bytes it was sent.
            const string Script = """
                exec 2>&1
                chmod -R a+rwX .
                mkfifo -m 666 ready
                setpriv --reuid=65534 --regid=65534 --clear-groups perl -MIO::Socket::UNIX -e '
                  alarm 120; umask 0; $SIG{PIPE} = "IGNORE";
                  $s = IO::Socket::UNIX->new(Local => "agent.sock", Listen => 9) or die $!;
                  open $r, ">", "ready"; close $r;
                  $c = $s->accept; print "received ", $c->sysread($b, 99), " bytes\n"; $c->syswrite(pack "VVx32", 0, 32)' &
                timeout 120 cat ready
                VAULTGRID_AGENT=agent.sock setpriv --reuid=65533 --regid=65533 --clear-groups pkcs11-tool --module ./module.so --list-slots
                wait
                """;

            var said = (await Command.RunAsync("bash", ["-c", Script], folder.FullName)).Output;

            Assert.Contains("received 0 bytes", said, StringComparison.Ordinal);
            Assert.Contains("another user listens at agent.sock", said, StringComparison.Ordinal);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData("", "set VAULTGRID_AGENT")]
    [InlineData("missing.sock", "cannot connect to the agent at missing.sock")]
    public async Task A_missing_agent_is_reported_once(string socket, string message)
    {
        var site = await TokenSite.OfAsync(grid);
        var said = await site.RunAsync("pkcs11-tool --module $MODULE --list-slots", $"VAULTGRID_AGENT={socket}");
        Assert.Single(said.Split('\n'), line => line.StartsWith($"vaultgrid-pkcs11: {message}", StringComparison.Ordinal));
    }
}
