using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Testing.Hardware;

namespace VaultGrid.Enclave.Tests;

/// <summary>The D key of a node that retires leaves the token, whatever happens in between; on SoftHSM2.</summary>
[Collection(SoftHsmTokens.Name)]
public sealed class RetiredKeyTests : IDisposable
{
    private readonly TestGrid _grid = new(DateTimeOffset.UtcNow.AddDays(-1));
    private readonly TestStore _store;
    private bool _isTokenAway;

    public RetiredKeyTests()
    {
        Assert.SkipWhen(SoftHsm.Module is null, "SoftHSM2 is not installed (package softhsm2)");
        _store = new TestStore { Adapter = () => new PulledToken(Open(), () => _isTokenAway) };
    }

    public void Dispose() => _store?.Dispose();

    [Theory]
    [InlineData(nameof(SaveStep.Before), false)]
    [InlineData(nameof(SaveStep.Written), false)]
    [InlineData(nameof(SaveStep.Renamed), true)]
    [InlineData(nameof(SaveStep.Guarded), true)]
    public async Task An_enclave_that_is_killed_while_it_retires_ends_it_at_its_next_start(string moment, bool isRetired)
    {
        SaveStep? at = null;
        _store.Probe = step =>
        {
            if (step == at)
                throw new IOException("the power fails");
        };
        var (node, retire, handle) = await CertifiedAsync();
        at = Enum.Parse<SaveStep>(moment);
        Assert.NotNull((await node.TryAsync(retire)).Refusal);
        _store.Stop();
        at = null;
        node = _store.Start(_grid);
        Assert.Equal(isRetired, (await node.StatusAsync()).Phase == EnclavePhase.Retired);
        Assert.Equal(isRetired, IsGone(handle));
        Assert.IsType<Performed.Moved>(await node.AskAsync(retire));
        Assert.True(IsGone(handle));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_token_that_was_away_lets_go_of_the_key_when_the_node_is_asked_again_or_started(bool isRestarted)
    {
        var (node, retire, handle) = await CertifiedAsync();
        _isTokenAway = true;
        Assert.Equal(RefusalCode.EnclaveFault, (await node.TryAsync(retire)).Refusal?.Code);
        Assert.False(IsGone(handle));
        if (isRestarted)
        {
            // It starts all the same: it has nothing else to do with the token.
            _store.Stop();
            node = _store.Start(_grid);
            Assert.Equal(EnclavePhase.Retired, (await node.StatusAsync()).Phase);
            _store.Stop();
        }

        _isTokenAway = false;
        if (isRestarted)
            node = _store.Start(_grid);
        else
            Assert.IsType<Performed.Moved>(await node.AskAsync(retire));
        Assert.True(IsGone(handle));

        // What is gone stays gone, and is looked for no more.
        _isTokenAway = true;
        Assert.IsType<Performed.Moved>(await node.AskAsync(retire));
    }

    private static Pkcs11Adapter Open() =>
        Pkcs11Adapter.Open(SoftHsm.Module!, "vault", SoftHsm.Instance.PinFile(), SoftHsm.Instance.NewFolder()).Value;

    private async Task<(TestNode Node, PerformCall Retire, byte[] Handle)> CertifiedAsync()
    {
        var node = _store.Start(_grid);
        await node.CertifyAsync();
        var identity = ((CorePort)node.Port).State.Identity!;
        var handle = new byte[identity.Handle!.Length];
        identity.Handle.CopyTo(handle);
        Assert.False(IsGone(handle));
        return (node, _grid.Approved(_grid.Retire(1, identity.KeyHash)), handle);
    }

    private static bool IsGone(byte[] handle)
    {
        using var adapter = Open();
        using var secret = SecretBytes.Take(handle.ToArray());
        if (!adapter.OpenDeviceKey(DeviceKeyAlgorithm.P256, secret).Is(out var key, out _))
            return true;
        key.Dispose();
        return false;
    }

    // SoftHSM2, whose token can be pulled out at the one moment that matters here.
    private sealed class PulledToken(Pkcs11Adapter token, Func<bool> isAway) : IVaultAdapter
    {
        public string Kind => token.Kind;

        public byte[] NewParameters() => token.NewParameters();

        public Outcome<SecretBytes> SealingKey(ReadOnlySpan<byte> parameters) => token.SealingKey(parameters);

        public SecretBytes CreateDeviceKey(DeviceKeyAlgorithm algorithm) => token.CreateDeviceKey(algorithm);

        public Outcome<IDeviceKey> OpenDeviceKey(DeviceKeyAlgorithm algorithm, SecretBytes handle) =>
            token.OpenDeviceKey(algorithm, handle);

        public void DestroyDeviceKey(DeviceKeyAlgorithm algorithm, SecretBytes handle)
        {
            if (isAway())
                throw new CryptokiException(Cryptoki.PinLocked, "C_DestroyObject");
            token.DestroyDeviceKey(algorithm, handle);
        }

        public void Dispose() => token.Dispose();
    }
}
