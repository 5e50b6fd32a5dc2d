using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Doctor.Checks;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Succession;

/// <summary>
/// A policy that lists the leaver: of a cluster's administrators, or of a key. The folder's copy is the grid's word, which is enough:
/// enclaves take a change only on top of the policy in force.
/// </summary>
internal sealed record Seat(ClusterId Cluster, Hash256? Key, KeyPolicy Policy)
{
    private const string Ending = "seat";

    public string Title => Key is null ? $"cluster {Cluster}" : $"key {Policy.KeyId}";

    private string Name => Key is { } key ? $"{Cluster}-{key}" : $"{Cluster}";

    private (string, Hash256) Version => (Name, Policy.Hash());

    public static List<Seat> In(SharedFolder folder) =>
        [.. folder.Find($"*.{Ending}").Select(path => SharedFolder.Sound(path, Read)).OfType<Seat>()];

    /// <summary>Every policy of the grid, whoever it lists.</summary>
    public static async Task<List<Seat>> AskAsync(Invocation run)
    {
        var seats = new List<Seat>();
        foreach (var line in (await run.Grid.GetGridAsync(run.Cancellation).OrEnd()).Clusters)
        {
            var records = await run.Grid.GetClusterRecordsAsync(line.Cluster, run.Cancellation).OrEnd();
            seats.Add(new Seat(line.Cluster, null, QuorumCheck.NewestAdmins(records).OrEnd()));

            // The listing below passes over a cluster that doesn't answer.
            _ = await run.Grid.ListKeysAsync(line.Cluster, new PageQuery(), run.Cancellation).OrEnd();
        }

        // It also takes a refused listing of shared keys for an empty one.
        _ = await run.Grid.SharedKeys.ListAsync(new SharedKeyQuery(), run.Cancellation).OrEnd();
        var keys = await AdministeredKeys.ClaimedAsync(run, _ => true);
        return [.. seats, .. keys.Select(key => new Seat(key.Cluster, key.Key, KeyPolicy.Parse(key.PolicyDocument.Span).Value))];
    }

    /// <summary>Asks the grid where the leaver is listed now, and has the folder follow. False where it had all that already.</summary>
    public static async Task<bool> SurveyAsync(Turn turn, Successor successor)
    {
        var (now, known) = (await AskAsync(turn.Run), In(turn.Folder));
        var held = now.FindAll(seat => seat.Lists(successor.Leaver));
        var handedOver = now.Where(seat => seat.Lists(successor.Holder.Identity));
        var changed = held.ExceptBy(known.Select(seat => seat.Version), seat => seat.Version).ToList();
        var ended = known.ExceptBy(held.Concat(handedOver).Select(seat => seat.Name), seat => seat.Name).ToList();
        changed.ForEach(seat => DurableFile.Write(seat.PathIn(turn.Folder), seat.Policy.ToUtf8()));
        ended.ForEach(seat => File.Delete(seat.PathIn(turn.Folder)));
        return changed is not [] || ended is not [];
    }

    public bool Lists(CertificateIdentity admin) => Policy.Admins.Any(listed => listed.Identity == admin.Uri);

    /// <summary>The policy after the change. A key's keeps the requests that are open, so no payment is dropped.</summary>
    public KeyPolicy Next(AdminSwap swap, string[] names)
    {
        var swapped = swap.In(Policy);
        return (swapped with { Names = AdminNames.Read(names, swapped.Admins, swapped) })
            .Following(Policy, keepsRequests: Key is not null)
            .OrEnd();
    }

    public Motion MotionFor(Turn turn, Successor successor, AdminSwap swap, string[] names)
    {
        string[] change =
        [
            "--replace-admin",
            $"{swap.Leaver}={successor.CertificatePath}",
            .. names.SelectMany(name => new[] { "--admin-name", name }),
        ];
        string[] command = Key is null
            ? ["request", "new", "change-admins", "--admins", PathIn(turn.Folder)]
            : ["key", "policy", $"{Policy.KeyId}", "--keep-requests"];
        var (replaces, next) = (Policy.Hash(), Next(swap, names).Hash());
        return new Motion(
            $"seat-{Name[..Math.Min(Name.Length, 20)]}",
            $"{successor.Holder.Who} in the place of admin/{swap.Leaver} for {Title}",
            () => [.. command, "--cluster", $"{Cluster}", .. change],
            file =>
                file.Request.Request switch
                {
                    ChangeAdminsRequest asked => Key is null
                        && (asked.Cluster, asked.Replaces, asked.NextPolicy) == (Cluster, replaces, next),
                    ChangePolicyRequest asked => (asked.Key, asked.Replaces, asked.NextPolicy) == (Key, replaces, next),
                    _ => false,
                }
        );
    }

    private static Seat? Read(string path)
    {
        var policy = KeyPolicy.Parse(InputFile.Utf8(path)).OrEnd(path);
        return Path.GetFileNameWithoutExtension(path).Split('-') switch
        {
            [var id] when ClusterId.TryParse(id, out var cluster) => new Seat(cluster, null, policy),
            [var id, var hash] when ClusterId.TryParse(id, out var cluster) && Hash256.TryParse(hash, out var key) => new Seat(
                cluster,
                key,
                policy
            ),
            _ => null,
        };
    }

    private string PathIn(SharedFolder folder) => folder[$"{Name}.{Ending}"];
}
