using System.Collections.Immutable;
using System.Text;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// Seals webhooks' secrets for the silos' keys (docs/reference/formats.md, "A webhook's secret"). No key travels: a silo that can't open a
/// secret leaves an empty box with its public key in the row, and a silo that can fills it. So whoever writes the database can get the
/// secrets, and whoever only reads it can't.
/// </summary>
internal sealed partial class WebhookSeal : IDisposable
{
    private readonly string _silo;

    // Loaded with the first webhook, so that a grid without any needs no file.
    private readonly Lazy<(P256AgreementKey Key, bool IsKept)> _own;

    public WebhookSeal(string silo, string? keyFile, ILogger<WebhookSeal> logger)
    {
        _silo = silo;
        _own = new(() =>
        {
            if (WebhookKeyFile.Load(keyFile).Is(out var key, out var refusal))
                return (key, true);

            // A key that ends with the process can take secrets from other silos, but must never be the only one that opens a secret.
            LogReadable(logger, refusal.Detail);
            return (P256AgreementKey.Generate(), false);
        });
    }

    /// <summary>The webhook as this silo stores it; the same object where that changes nothing.</summary>
    public Webhook Close(Webhook webhook)
    {
        var keys = ImmutableArray.CreateRange(webhook.Keys, key => Close(webhook, key));
        return keys.Zip(webhook.Keys).All(pair => ReferenceEquals(pair.First, pair.Second)) ? webhook : webhook with { Keys = keys };
    }

    /// <summary>The webhook with the secrets that this silo can open; null unless the newest is among them.</summary>
    public Webhook? Open(Webhook webhook)
    {
        var keys = ImmutableArray.CreateRange(webhook.Keys, key => new WebhookKey(Open(webhook, key), key.Until));
        return keys[0].Bytes.IsEmpty ? null : webhook with { Keys = keys.RemoveAll(key => key.Bytes.IsEmpty) };
    }

    public void Dispose()
    {
        if (_own.IsValueCreated)
            _own.Value.Key.Dispose();
    }

    private static byte[] HeaderOf(Webhook webhook) => Tagged.Statement("webhook-secret", Encoding.UTF8.GetBytes(webhook.Id));

    private ReadOnlyMemory<byte> Open(Webhook webhook, WebhookKey key)
    {
        var header = HeaderOf(webhook);
        if (key.Boxes?.FirstOrDefault(IsOwn) is not { } own)
            return key.Bytes;
        if (!SealedBox.Open(_own.Value.Key, header, header, own.Box.Span).Is(out var opened, out _))
            return default;
        using var secret = opened;
        var bytes = new byte[secret.Length];
        secret.CopyTo(bytes);
        return bytes;
    }

    private WebhookKey Close(Webhook webhook, WebhookKey key)
    {
        var ask = new WebhookKeyBox(_silo, _own.Value.Key.PublicKey.Bytes.ToArray(), default);
        if (key.Boxes is not { } boxes)
            return _own.Value.IsKept ? new WebhookKey(default, key.Until) { Boxes = [Fill(webhook, ask, key.Bytes)] } : key;

        // A box for this silo's earlier key stays until another silo answers: the right file may come back.
        var secret = Open(webhook, key);
        if (secret.IsEmpty)
            return boxes.Any(box => IsOwn(box) && box.Box.IsEmpty)
                ? key
                : key with
                {
                    Boxes = boxes.RemoveAll(box => IsOwn(box) || (box.Silo == _silo && box.Box.IsEmpty)).Add(ask),
                };

        var asks = boxes.Where(box => box.Box.IsEmpty).ToList();
        if (asks.Count == 0)
            return key;
        var kept = boxes.Where(box => IsOwn(box) || !asks.Exists(asked => asked.Silo == box.Silo));
        return key with { Boxes = [.. kept, .. asks.Select(asked => Fill(webhook, asked, secret))] };
    }

    private static WebhookKeyBox Fill(Webhook webhook, WebhookKeyBox asked, ReadOnlyMemory<byte> secret)
    {
        var header = HeaderOf(webhook);
        return asked with { Box = SealedBox.Seal(P256PublicKey.Parse(asked.Recipient.Span).Value, header, header, secret.Span) };
    }

    private bool IsOwn(WebhookKeyBox box) => PublicBytes.Equal(box.Recipient.Span, _own.Value.Key.PublicKey.Bytes);

    [LoggerMessage(
        EventId = 7314,
        Level = LogLevel.Warning,
        Message = "This silo seals no webhook's secret, so the database and its backups may show them: {Problem}"
    )]
    private static partial void LogReadable(ILogger logger, string problem);
}
