using System.Text;
using Microsoft.Extensions.Logging.Abstractions;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>Sealed secrets and key files, without a silo.</summary>
public sealed class WebhookSealTests : IDisposable
{
    private const string Id = "0123456789abcdef0123456789abcdef";

    // Sealed by docs/reference/formats.md with Node's crypto, for the key file of the bytes 0 to 31.
    private const string Frozen =
        """{"vg":1,"state":{"0":"","1":null,"2":[{"0":"a","1":"""
        + "\"BAVAhmPZTgOC85LaGKnoh3uyP7nE0gMkHc8II1q+CazSF0BSYzPjMRwpopCsCEQwcDqxiuHwaWf8M63pyhLOOH0=\",\"2\":"
        + "\"BB4YUy/UdUwC8wQdnHXOszuD/9gax85P6ILMscmLxYlupGwxHE4v9A3ZajZT5uRURdMt/khuztdcepDGoYiB"
        + "wKMJCQkJCQkJCQkJCQkWznJftqVQP7bgFRMtMejLEd3EBwA+R1bOo0+qmje1MJ2IyPxyt9wqGhAkLPxPKrA=\"}]}}";

    private const string Of030 = """{"vg":1,"state":{"0":"KioqKioqKioqKioqKioqKioqKioqKioqKioqKioqKio=","1":null}}""";

    private static readonly byte[] Secret = [.. Enumerable.Repeat((byte)'*', 32)];
    private static readonly GridStateSerializer Serializer = new(GrainAssemblies.All);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vg-seal-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Frozen_secret_opens_only_in_its_own_webhook()
    {
        File.WriteAllBytes(PathOf("a"), [.. Enumerable.Range(0, 32).Select(n => (byte)n)]);
        using var seal = SealOf("a", PathOf("a"));
        var webhook = With(Frozen);

        Assert.Equal(Secret, seal.Open(webhook)!.Keys[0].Bytes.ToArray());
        Assert.Equal(Frozen, Written(seal.Close(webhook)));
        Assert.Null(seal.Open(webhook with { Id = new string('f', 32) }));
    }

    [Fact]
    public void Silo_that_has_no_key_file_leaves_a_readable_secret_and_still_takes_a_sealed_one()
    {
        using var keyless = SealOf("a", PathOf("no-such-folder/key"));
        using var keyed = SealOf("b", PathOf("b"));
        Assert.Equal(Of030, Written(keyless.Close(With(Of030))));
        Assert.Equal(Secret, keyless.Open(With(Of030))!.Keys[0].Bytes.ToArray());

        var asked = keyless.Close(keyed.Close(With(Of030)));
        Assert.Null(keyless.Open(asked));
        Assert.Equal(Secret, keyless.Open(keyed.Close(asked))!.Keys[0].Bytes.ToArray());
    }

    [Fact]
    public void Silos_new_key_replaces_its_old_one_once_another_silo_has_answered()
    {
        using var old = SealOf("a", PathOf("old"));
        using var renewed = SealOf("a", PathOf("new"));
        using var other = SealOf("b", PathOf("b"));
        var asked = renewed.Close(old.Close(other.Close(old.Close(With(Of030)))));
        Assert.NotNull(old.Open(asked));

        var answered = other.Close(asked);

        Assert.Null(old.Open(answered));
        Assert.All([renewed, other], seal => Assert.NotNull(seal.Open(answered)));
        Assert.All([renewed, other], seal => Assert.Same(answered, seal.Close(answered)));
    }

    [Fact]
    public void Key_file_is_beside_the_configuration_and_never_in_the_database_directory()
    {
        Assert.Equal(PathOf("webhook.key"), WebhookKeyFile.PathOf(null, PathOf("silo.json"), PathOf("webhook")));
        Assert.Null(WebhookKeyFile.PathOf(null, PathOf("silo.json"), _folder.FullName + "/"));
        Assert.Contains("outside", WebhookKeyFile.Fault(PathOf("key"), _folder.FullName), StringComparison.Ordinal);

        File.WriteAllText(PathOf("short"), "secret");
        Assert.Contains("KeyFile must have 32 random bytes", WebhookKeyFile.Fault(PathOf("short"), null), StringComparison.Ordinal);
    }

    private static WebhookSeal SealOf(string silo, string file) => new(silo, file, NullLogger<WebhookSeal>.Instance);

    private static string Written(Webhook webhook) => Encoding.UTF8.GetString(Serializer.Serialize(webhook.Keys[0]).ToArray());

    private static Webhook With(string key) =>
        new()
        {
            Id = Id,
            Name = "ledger",
            Url = "https://ledger.example/",
            Owner = new(VaultSite.Caller, null, 0),
            Keys = [Serializer.Deserialize<WebhookKey>(new BinaryData(key))!],
            Added = DateTimeOffset.UnixEpoch,
        };

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);
}
