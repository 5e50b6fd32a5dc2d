using VaultGrid.Client.Secrets;

namespace VaultGrid.Operations.Tests.Sites;

/// <summary>A program with a client and pins, which opens each key by its name once and keeps it.</summary>
internal sealed class SiteCaller : IDisposable
{
    private readonly VaultGridClient _client;
    private readonly KeyDirectory _directory;
    private readonly Dictionary<KeyUse, IKey> _open = [];

    public SiteCaller(FaultySites sites, Uri[] addresses)
    {
        var first = sites.Real[1];
        var (authorities, pins) = (new KnownAuthorities(first.Ceremony.Trusted()), GridPins.Open(sites.Real.PinsFile).Value);
        _client = sites.Connect(addresses);
        _directory = new KeyDirectory(_client, first.Identity, authorities, TimeProvider.System, pins).WithSharedKeys();
    }

    public async Task<Refusal?> CallAsync(KeyUse use, CancellationToken cancellationToken)
    {
        if (!_open.TryGetValue(use, out var key))
        {
            if (!(await _directory.OpenAsync(use.Name.ToString(), cancellationToken)).Is(out key, out var refusal))
                return refusal with { Detail = $"opening it: {refusal.Detail}" };
            _open.Add(use, key);
        }

        return await use.CallAsync(key, cancellationToken);
    }

    public void Dispose() => _client.Dispose();
}
