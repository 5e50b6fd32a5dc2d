using VaultGrid.Testing.Hardware;

namespace VaultGrid.Enclave.Tests;

/// <summary>Handles and parameters of a TPM with one thing wrong.</summary>
[Collection(nameof(OnSoftTpm))]
public sealed class TpmGuardTests
{
    public TpmGuardTests() => Assert.SkipUnless(SoftTpm.IsInstalled, "swtpm is not installed (packages swtpm and tpm2-tools)");

    [Fact]
    public void A_handle_is_a_whole_key_of_its_kind_that_this_TPM_has_wrapped()
    {
        using var tpm = new SoftTpm();
        using var adapter = Open(tpm);
        var good = OpenedStore.BytesOf(adapter.CreateDeviceKey(DeviceKeyAlgorithm.P256));
        var endOfPoint = sizeof(uint) + (int)new WireReader(good.AsSpan(1)).U32();
        Refuses(Flipped(0), "not a TPM's");
        Refuses(good[..^1], "its handle");
        Refuses([.. good], "of another kind", DeviceKeyAlgorithm.Rsa3072);
        Refuses(Flipped(endOfPoint), "on its curve");
        Refuses(Flipped(good.Length - 1), "TPM_RC_INTEGRITY");

        byte[] Flipped(int at) => [.. good[..at], (byte)(good[at] ^ 1), .. good[(at + 1)..]];

        void Refuses(byte[] bytes, string saying, DeviceKeyAlgorithm algorithm = DeviceKeyAlgorithm.P256)
        {
            using var handle = SecretBytes.Take(bytes);
            Refused.With(RefusalCode.StoreSealed, adapter.OpenDeviceKey(algorithm, handle), saying);
        }
    }

    [Fact]
    public void Parameters_hold_a_key_and_where_the_counter_really_began()
    {
        using var tpm = new SoftTpm();
        using var store = new TestStore();
        using var adapter = Open(tpm);
        using var tooShort = SecretBytes.Random(16);
        var good = TpmParameters.Read(adapter.NewParameters()).Value;
        Refused.With(
            RefusalCode.StoreSealed,
            adapter.SealingKey((good with { Sealed = CorePort.Field<Tpm>(adapter, "_tpm").Seal(tooShort, good.Pcrs) }).ToBytes()),
            "something else than a key"
        );

        var file = Path.Combine(store.Root, "head");
        File.WriteAllBytes(
            file,
            new StoreHeader(
                adapter.Kind,
                (good with { Base = good.Base + 1 }).ToBytes(),
                default,
                1,
                default,
                0,
                StoreFormat.Newest
            ).ToBytes()
        );
        Refused.With(RefusalCode.StoreTampered, new TpmVersionGuard(adapter, file).Read(out _), "while it was read");
        using var restarted = Open(tpm);
        Refused.With(RefusalCode.StoreTampered, new TpmVersionGuard(restarted, file).Read(out _), "where the store began");
    }

    private static TpmAdapter Open(SoftTpm tpm) => TpmAdapter.Open(tpm.Tcti, TpmPcrs.Parse("7")!.Value, TpmCounter.Usual).Value;
}
