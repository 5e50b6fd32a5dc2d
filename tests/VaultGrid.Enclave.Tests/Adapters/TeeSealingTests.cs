using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>When the store of an enclave in a TEE opens again, and what it says when it doesn't.</summary>
public sealed class TeeSealingTests : TeeMachineTest
{
    private const ulong FirstTcb = 0x0803_0000_0000_0201;

    private static readonly Dictionary<string, (TeeKind Kind, Action<StandInMachine> Change, string Words)> Losses = new()
    {
        ["SNP's firmware is updated"] = (TeeKind.Snp, machine => machine.UpdateFirmware(), "firmware was updated"),
        ["SNP's firmware is put back"] = (TeeKind.Snp, machine => machine.Microcode--, "under newer firmware"),
        ["SNP runs another program"] = (TeeKind.Snp, machine => machine.Measurement[0]++, "sealed to the measurement 0x4d4d"),
        ["SNP is launched for debugging"] = (TeeKind.Snp, machine => machine.IsDebug = true, "other settings"),
        ["SGX's microcode is updated"] = (TeeKind.Sgx, machine => machine.UpdateFirmware(), "firmware was updated"),
        ["SGX runs another program"] = (TeeKind.Sgx, machine => machine.Measurement[0]++, "sealed to the measurement"),
        ["TDX restarts"] = (TeeKind.Tdx, _ => { }, "ended with the process"),
    };

    public static TheoryData<string> Names => [.. Losses.Keys];

    [Theory, MemberData(nameof(Names))]
    public async Task Store_that_cannot_be_unsealed_stays_untouched_and_the_way_out_is_said(string name)
    {
        var (kind, change, words) = Losses[name];
        var machine = Machine(kind);
        using var store = new TestStore { Adapter = machine.Adapter };
        await store.Start(new TestGrid(DateTimeOffset.UtcNow.AddDays(-1))).CertifyAsync();
        store.Stop();
        var before = store.Copy().Files;

        change(machine);
        var refused = store.TryStart();
        Refused.With(RefusalCode.StoreSealed, refused, words);
        Refused.With(RefusalCode.StoreSealed, refused, "replace the node");
        Assert.Equal(before.OrderBy(file => file.Key), store.Copy().Files.OrderBy(file => file.Key), (one, other) =>
            one.Key == other.Key && one.Value.SequenceEqual(other.Value)
        );
    }

    [Theory]
    [InlineData(TeeKind.Snp, "version")]
    [InlineData(TeeKind.Snp, "signature")]
    [InlineData(TeeKind.Snp, "length")]
    [InlineData(TeeKind.Sgx, "version")]
    [InlineData(TeeKind.Sgx, "header")]
    public async Task Store_opens_under_a_report_that_no_verifier_knows_yet(TeeKind kind, string news)
    {
        var machine = Machine(kind);
        using var store = new TestStore { Adapter = machine.Adapter };
        await store.Start(new TestGrid(DateTimeOffset.UtcNow.AddDays(-1))).CertifyAsync();
        store.Stop();

        machine.Answer = (_, known) =>
            news switch
            {
                "version" => [9, .. known[1..]],
                "signature" => [.. known[..0x34], 2, .. known[0x35..]],
                "length" => [.. known, .. new byte[64]],
                _ => [9, .. known[1..48], .. new byte[16], .. known[48..]],
            };
        Assert.Null(store.TryStart().Refusal);
        using var adapter = machine.Adapter();
        Assert.Contains("can't verify", adapter.Self.Warning, StringComparison.Ordinal);
        Assert.NotNull(TeeEvidence.Parse(adapter.Evidence(Hash256.Sha256([1]))!.Report.Bytes.Span).Refusal);
    }

    [Fact]
    public void Store_outlives_an_update_that_keeps_old_keys_and_tells_its_old_level()
    {
        var machine = Machine();
        using var old = machine.Adapter();
        var parameters = old.NewParameters();
        using var key = old.SealingKey(parameters).Value;

        machine.UpdateFirmware(keepsKeys: true);
        using var updated = machine.Adapter();
        using var again = updated.SealingKey(parameters).Value;
        Assert.Equal(key.Span, again.Span);
        Assert.Equal(FirstTcb, updated.SealedTcb);

        updated.SealingKey(updated.NewParameters()).Value.Dispose();
        Assert.Equal(FirstTcb + (1UL << 56), updated.SealedTcb);
    }

    [Fact]
    public void Head_that_claims_a_newer_level_or_another_program_opens_nothing()
    {
        var machine = Machine();
        using var old = machine.Adapter();
        var head = TeeParameters.Read(old.NewParameters()).Value;

        machine.UpdateFirmware(keepsKeys: true);
        using var updated = machine.Adapter();
        Refused.With(RefusalCode.StoreSealed, updated.SealingKey((head with { Tcb = FirstTcb + (1UL << 56) }).ToBytes()), "no longer");
        Assert.Null(updated.SealedTcb);

        machine.Measurement[0]++;
        using var other = machine.Adapter();
        Refused.With(RefusalCode.StoreSealed, other.SealingKey((head with { Measurement = machine.Measurement }).ToBytes()), "no longer");
    }

    [Fact]
    public void Ephemeral_store_never_asks_for_the_chips_key_and_is_not_taken_for_a_sealed_one()
    {
        var machine = Machine();
        using var lasting = machine.Adapter();
        using var passing = TeeAdapter.Open(machine.Places() with { RequestKey = (_, _) => Assert.Fail("asked") }, isEphemeral: true).Value;
        passing.SealingKey(passing.NewParameters()).Value.Dispose();
        Assert.Null(passing.SealedTcb);
        Refused.With(RefusalCode.StoreSealed, passing.SealingKey(lasting.NewParameters()), "leave out --tee-ephemeral");
        Refused.With(RefusalCode.StoreSealed, lasting.SealingKey(passing.NewParameters()), "ended with the process");
        Refused.With(RefusalCode.StoreTampered, lasting.SealingKey([.. lasting.NewParameters(), 0]));
    }

    // The bytes were made with Python's cryptography: root key 0x11…, sealing key 0x22…, nonce 0x33….
    [Fact]
    public void Frozen_parameters_still_open()
    {
        var parameters = Convert.FromHexString(
            "05000803000000000201000000304d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d"
                + "0000003c"
                + "333333333333333333333333754acc52b07e6b216776b1ef3b22ad432da078ef99f4bd88af04b6cbdd394e5e5d8c012157847534422478a9c79a3100"
        );
        var places = Machine().Places() with { RequestKey = (_, response) => response[32..].Fill(0x11) };
        using var adapter = TeeAdapter.Open(places, isEphemeral: false).Value;
        using var key = adapter.SealingKey(parameters).Value;
        Assert.Equal(Enumerable.Repeat((byte)0x22, 32), key.Span.ToArray());
        Assert.Equal(parameters, TeeParameters.Read(parameters).Value.ToBytes());
    }
}
