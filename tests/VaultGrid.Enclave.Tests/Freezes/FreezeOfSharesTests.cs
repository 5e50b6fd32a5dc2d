using System.Text;
using VaultGrid.Protocols.Dise;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Enclave.Tests;

/// <summary>A freeze of a shared key, under a coordinator that wants to get round it.</summary>
public sealed class FreezeOfSharesTests : IAsyncLifetime
{
    private static readonly string[] Holders = ["1/1", "1/2", "2/1"];

    private SharedGrid _grid = null!;
    private SharedClient _leaked = null!;
    private SharedClient _other = null!;
    private TestCeremony _birth = null!;

    public async ValueTask InitializeAsync()
    {
        _grid = await SharedGrid.StartAsync(witnesses: true);
        _leaked = new SharedClient(_grid.Grid, "leaked");
        _other = new SharedClient(_grid.Grid, "other");
    }

    public ValueTask DisposeAsync() => _grid.DisposeAsync();

    [Fact]
    public async Task Frozen_client_finishes_no_session_that_was_prepared_or_admitted_before_and_others_go_on()
    {
        await GenerateAsync(KeyKind.Ed25519, KeyOperations.Sign);
        var call = CallOf(_leaked);
        var admitted = await (await PlanAsync(call)).OpenAsync(call);
        var prepared = await (await Session().PlanAsync(SessionPurpose.Presign, default)).OpenAsync(default);

        await FreezeAsync("leaked");

        await _grid["1/1"].RefusesAsync(RefusalCode.SessionUnknown, admitted.Opening(call));
        await _grid["1/1"].RefusesAsync(RefusalCode.SessionUnknown, admitted.Step("1/1", default));
        await _grid["1/1"].RefusesAsync(RefusalCode.KeyFrozen, prepared.Step("1/1", call));
        await _grid["1/1"].RefusesAsync(RefusalCode.KeyFrozen, (await PlanAsync(call)).Opening(call), "client 'leaked'");
        var others = CallOf(_other);
        Assert.True(SharedSigningTests.Verifies(KeyKind.Ed25519, await prepared.SignAsync("1/1", others, others), [1]));
    }

    [Fact]
    public async Task Frozen_key_decrypts_nothing()
    {
        await GenerateAsync(KeyKind.Dise, KeyOperations.Decrypt);
        var input = DiseInput.Of(Encoding.UTF8.GetBytes(_leaked.Identity), Hash256.Sha256([1])).Value.ToBytes();
        await FreezeAsync("leaked");

        await _grid["1/1"]
            .RefusesAsync(RefusalCode.KeyFrozen, new EvaluateCall(_leaked.Call(KeyCallRules.Decrypt, _birth.Key, input), input));
        await _grid["1/1"].AskAsync(new EvaluateCall(_other.Call(KeyCallRules.Decrypt, _birth.Key, input), input));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task New_holder_gets_its_share_with_the_freeze_or_not_at_all(bool isCoverRemoved)
    {
        await GenerateAsync(KeyKind.Ed25519, KeyOperations.Sign);
        await FreezeAsync(client: null);
        var resharing = _grid.Reshare(_birth.Certified, _birth.Evidence, ["1/1", "2/1", "2/2"], faulty: 1);
        if (isCoverRemoved)
            resharing.Tamper = (message, _) => [message with { Body = message.Body[LetterCover.Read(message.Body.Span).Length..] }];

        await resharing.RunAsync();

        Assert.Equal(isCoverRemoved, (await _grid["2/2"].StatusAsync()).Keys is []);
        Assert.Equal(isCoverRemoved, (await _grid["2/2"].AskAsync(new FreezesCall())).IsEmpty);
    }

    [Fact]
    public async Task Freezes_of_clients_and_of_the_key_are_kept_side_by_side()
    {
        await GenerateAsync(KeyKind.Ed25519, KeyOperations.Sign);

        await FreezeAsync("leaked");
        await FreezeAsync(client: null);
        await FreezeAsync("other");

        Assert.Equal([null, "leaked", "other"], (await _grid["1/1"].AskAsync(new FreezesCall())).All.Select(freeze => freeze.Mark.Client));
    }

    private async Task GenerateAsync(KeyKind kind, KeyOperations may) =>
        _birth = await _grid
            .Generate(kind, policy: _grid.Policy(kind, permissions: [_leaked.May(may), _other.May(may)]), nodes: Holders)
            .RunAsync();

    private async Task FreezeAsync(string? client)
    {
        var freeze = _grid.Grid.Admins[2].Freeze(_birth.Key, client);
        foreach (var holder in Holders)
            await _grid[holder].AskAsync(new FreezeCall(freeze));
    }

    private byte[] CallOf(SharedClient client) =>
        client.Sign(_birth.Key, new SigningSubject.Message(SigningAlgorithm.Ed25519, new byte[] { 1 }, null)).ToBytes();

    private SharedSession Session() => new(_grid, _birth.Certified, FrostProtocol.Name, ["1/1", "2/1"]);

    private Task<SharedSession> PlanAsync(byte[] call) => Session().PlanAsync(SessionPurpose.Request, Hash256.Sha256(call).ToArray());
}
