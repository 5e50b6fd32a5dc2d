using System.Text.Json.Nodes;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Guides;

/// <summary>After the loss of a site (docs/operate/recovery.md): its clusters are formed anew, and their keys restored.</summary>
internal sealed class GridRebuildCommand()
    : GuideCommand(
        "rebuild",
        "Rebuild a lost site from a copy of the recovery folder: does your part, and says who is next",
        "vaultgrid grid rebuild rebuild --as operator"
    )
{
    protected override string Typed(Invocation run) => "vaultgrid grid rebuild";

    protected override void Remind(Turn turn)
    {
        var grid = GridFile.Read(turn.Folder.Description);
        OwnKeys.Remind(turn, HoldersOf(grid));
        new Founding(turn, grid, HoldersOf(grid), Charter.OfOldGrid(turn, grid, FolderKeys.In(turn.Folder, grid.Nodes))).Remind();
    }

    protected override IReadOnlyList<Step> Plan(Turn turn)
    {
        var grid = GridFile.Read(turn.Folder.Description);
        var admins = FolderPolicy.In(turn.Folder) is [.., var newest]
            ? newest.Policy
            : throw CommandEndedException.Usage("the folder has no administrators' policy", "put every one since the first into it");
        var backups = FolderKeys.In(turn.Folder, grid.Nodes);
        if (backups.All.Count == 0)
            throw CommandEndedException.Usage("the folder has no backup of a key", "put each key's newest into it, as NAME.backup");
        var charter = Charter.OfOldGrid(turn, grid, backups);
        var founding = new Founding(turn, grid, HoldersOf(grid), charter);
        var nodes = new NewNodes(turn, grid.Nodes);
        var joining = new Joining(turn, grid, founding, nodes);
        var recertifying = new Recertifying(turn, charter, joining);
        var (motions, pieces) = (
            new FoundingMotions(turn, grid, founding, nodes),
            new Pieces(turn, nodes, [.. backups.OfClusters.Select(backup => backup.Opening)])
        );
        var first = new Agenda(turn, admins, File.Exists(turn.Folder.Rights) ? [.. motions.Members, motions.Rights] : [.. motions.Members]);
        var shared = (nodes.AreProvisioned ? backups.Shared : []).Select(backup => (Backup: backup, Plan: PlanOf(backup))).ToList();
        var sharedMotions = shared.Select(each => each.Plan.MotionOf(turn, admins, () => each.Backup));
        var second = new Agenda(turn, admins, [.. backups.OfClusters.Select(Restore), .. sharedMotions]);
        return
        [
            OwnKeys.Make(turn, HoldersOf(grid)),
            founding.OfOldGrid(backups),
            .. recertifying.Steps(),
            joining.Hosts([]),
            joining.Operator("provision the nodes", () => nodes.AreProvisioned, ProvisionAsync),
            nodes.Sign(),
            joining.Operator("install the certificates, and ask for the members and the rights", () => first.IsWritten, AskAsync),
            first.Approve("compare the device keys, and approve the members and the rights", () => joining.VerifyAsAdmin(grid.Nodes)),
            joining.Operator(
                "form the clusters; the next four steps have an hour",
                () => first.AreExecuted && pieces.AreOffered,
                FormAsync
            ),
            pieces.Open("open your pieces of the backups", joining.VerifyAsAdmin),
            joining.Operator("ask for the restore", () => second.IsWritten, second.WriteAsync),
            second.Approve("approve the restore", () => joining.VerifyAsAdmin(shared.SelectMany(each => each.Plan.Holders.Nodes))),
            Finish.With(turn, "restore the keys", nodes, RestoreAsync),
            .. new FreshBackups(turn, nodes, joining.ConnectAsync).Steps(),
        ];

        Motion Restore(FolderBackup backup) =>
            new(
                $"restore-{backup.Stem}",
                $"the restore of {backup.Node.Cluster}/{backup.Policy.KeyId}",
                () => ["key", "restore", .. pieces.Opened(backup), .. motions.Admins],
                file =>
                    file.Request.Request is RestoreKeyRequest restore
                    && motions.IsUnderAdmins(restore)
                    && restore.Backup == backup.Content.Hash()
            )
            {
                IsUsable = file =>
                    RestoreDocument.Parse(file.Document).Is(out var restore, out _)
                    && restore.Pieces.All(piece => pieces.IsCurrent(piece, backup.Node)),
            };

        PlannedRestore PlanOf(SharedBackup backup)
        {
            var holders = FolderKeys.HoldersOf(backup, grid.Nodes);
            return new(
                backup.Policy!.KeyId,
                backup.Version.Key,
                holders,
                NamedDevices.Of(holders.Nodes.Select(node => nodes.RequestOf(node).Key.Hash))
            );
        }

        async Task ProvisionAsync()
        {
            CheckNoDemand(turn.Run, grid);
            await RebuildCheck.RunAsync(turn, backups);
            await nodes.AwaitEmptyAsync();
            await RepinAsync(turn, grid, joining.Verified().Admins);
            await nodes.ProvisionAsync();
        }

        async Task AskAsync()
        {
            await nodes.InstallAsync();
            await first.WriteAsync();
        }

        async Task FormAsync()
        {
            await first.ExecuteAsync();
            await pieces.OfferAsync();
        }

        async Task RestoreAsync()
        {
            await joining.ConnectAsync();
            await recertifying.ReportAsync();
            await pieces.UseAsync(second.ExecuteAsync);
            foreach (var backup in backups.OfClusters)
                await Finish.ShowKeyAsync(turn, backup.Node.Cluster, backup.Policy.KeyId, grid.Nodes);
            foreach (var (_, plan) in shared)
                await ShowSharedAsync(turn, plan);
            WarnOfMissing(turn, grid, backups);
            foreach (var backup in backups.Shared)
                turn.Ask(backup.ResharingReminder);
            joining.WriteVariables(grid.OperatorKey, turn.Run.Connection!);
            turn.Ask(
                $"have every client run 'vaultgrid pins forget --cluster N --keep-policies' for cluster {string.Join(", ", grid.Clusters)}"
            );
            await LedgerHandOver.AwaitAsync(turn, [.. grid.Nodes]);
            turn.Ask("the wallet's ledgers were lost with the nodes: before backends repeat their orders, follow docs/operate/recovery.md");
            await new BackupRenewal(turn, nodes).RunAsync(backups.Shared);
            turn.Ask("at the end, back up each key that 'vaultgrid grid status' doesn't show as tested");
            turn.Ask("at the end, erase all copies of the folder, which holds the backups");
        }
    }

    private static List<KeyHolder> HoldersOf(GridDescription grid) => [grid.OperatorKey, .. grid.RelayKeys];

    private static async Task ShowSharedAsync(Turn turn, PlannedRestore restored)
    {
        var (grid, cancellation) = (turn.Run.Grid.SharedKeys, turn.Run.Cancellation);
        await turn.PatientlyAsync(async () =>
        {
            var holding = (await grid.GetAsync(restored.Key, cancellation).OrEnd()).Holders.Where(share => share.State == "held");
            if (restored.Holders.Nodes.Except(holding.Select(share => share.Node)).ToList() is [var without, ..])
                throw CommandEndedException.Refused(
                    new Refusal(RefusalCode.StateStale, $"node {without} has no share of '{restored.Name}' yet")
                );
        });
        (turn.Said.Json["keys"] ??= new JsonArray()).AsArray().Add((await turn.Run.CallAsync("key", "show", $"{restored.Key}")).Json);
        turn.Said.Line($"the grid shows key {restored.Name} on {string.Join(", ", restored.Holders.Nodes)}");
    }

    private static void WarnOfMissing(Turn turn, GridDescription grid, FolderKeys backups)
    {
        var pinned = grid.Clusters.SelectMany(cluster => turn.Run.Pins!.Current.For(cluster).Keys).Where(pin => !pin.Deleted);
        foreach (var pin in pinned.ExceptBy(backups.All.Select(backup => backup.Key), pin => pin.Key))
            turn.Ask(
                $"'{pin.Name}' is MISSING: your pins know it, and the folder has no backup of it; restore it with 'vaultgrid key restore'"
            );
    }

    // The records start from 1 again, and the approvals that led to the policy in force were lost with the nodes.
    private static async Task RepinAsync(Turn turn, GridDescription grid, KeyPolicy admins)
    {
        var run = turn.Run;
        foreach (var cluster in grid.Clusters)
        {
            var pinned = run.Pins!.Current.For(cluster);
            if (pinned.Admins?.Number > admins.Number)
                throw CommandEndedException.Unverified(
                    $"your pins know administrators' policy {pinned.Admins.Number}, which the folder lacks"
                );
            if (run.Pins.Current.AdminsOf(cluster) != admins.Hash())
                OwnAdmins.Check(turn, admins, cluster);
            if (pinned.Membership is not null)
                _ = await run.CallAsync("pins", "forget", "--cluster", $"{cluster}", "--keep-policies");
            run.Pins.Update(pins => pins.With(pins.For(cluster) with { Admins = new DocumentPin(admins.Number, admins.Hash()) }));
        }
    }

    // The new members would get the keys without showing evidence.
    private static void CheckNoDemand(Invocation run, GridDescription grid)
    {
        foreach (var cluster in grid.Clusters.Where(cluster => run.Pins!.Current.DemandsOn(cluster).Count > 0))
            throw CommandEndedException.Usage($"your pins demand a TEE of cluster {cluster}", "rebuild it by hand: docs/more/by-hand.md");
    }
}
