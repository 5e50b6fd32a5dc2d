using System.Text;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;

namespace VaultGrid.Cli.Guides;

/// <summary>
/// The first day (docs/operate/first-day.md): from a description to a pinned grid with a tested backup and a first payment.
/// </summary>
internal sealed class GridInitCommand()
    : GuideCommand(
        "init",
        "Set up a production grid from DIR/grid.json: does your part, and says who is next",
        "vaultgrid grid init setup --as admin/1 --stay\nall steps, and whose turn it is:\n  vaultgrid grid init setup",
        restoresKeys: false
    )
{
    protected override string Typed(Invocation run) => "vaultgrid grid init";

    protected override void Remind(Turn turn)
    {
        var grid = GridFile.Read(turn.Folder.Description);
        OwnKeys.Remind(turn, HoldersOf(grid));
        HostsWord.Remind(turn, grid);
        new Founding(turn, grid, HoldersOf(grid), Charter.OfNewGrid(turn, grid)).Remind();
    }

    protected override IReadOnlyList<Step> Plan(Turn turn)
    {
        var grid = GridFile.Read(turn.Folder.Description);
        var charter = Charter.OfNewGrid(turn, grid);
        var founding = new Founding(turn, grid, HoldersOf(grid), charter);
        var nodes = new NewNodes(turn, grid.Nodes);
        var joining = new Joining(turn, grid, founding, nodes);
        var motions = new FoundingMotions(turn, grid, founding, nodes);
        var key = KeyOf(turn, grid, founding, motions, isAgreed: nodes.AreProvisioned);
        var first = new Agenda(turn, charter?.Admins, [.. motions.Members, key.Creation, motions.Rights]);
        var second = new Agenda(turn, charter?.Admins, key.Uses);
        var backup = key.ReadBackup();
        var pieces = new Pieces(turn, nodes, backup is null ? [] : [backup]);
        var opening = pieces.Open("open your piece of the backup for its test, within an hour", Verify);
        var hostsWord = new HostsWord(turn, grid, founding, nodes);
        var hosts = hostsWord.After(joining.Hosts([.. grid.ClientKeys]));
        turn.Heard.WithItsHost = hostsWord.Compare;
        return
        [
            OwnKeys.Make(turn, HoldersOf(grid)),
            founding.OfNewGrid(),
            grid.Sharing is null ? hosts : ClientPins.After(hosts, turn, grid, joining, () => first.AreExecuted),
            joining.Operator("provision the nodes", () => nodes.AreProvisioned, ProvisionAsync),
            nodes.Sign(),
            joining.Operator("install the certificates, and ask for the members, the key and the rights", () => first.IsWritten, AskAsync),
            first.Approve("compare the device keys, and approve the members, the key and the rights", () => Verify(grid.Nodes)),
            joining.Operator(
                $"form the cluster, make the key, and ask for {key.UsesText}",
                () => first.AreExecuted && second.IsWritten,
                CreateAsync
            ),
            second.Approve(grid.Sharing is null ? "approve the backup and the signature" : "approve the backup", () => Verify([])),
            joining.Operator("fetch the backup", () => backup is not null && pieces.AreOffered, BackUpAsync),
            opening,
            Finish.With(turn, "test the backup, and sign", nodes, TestAsync, key.DeleteBackup),
            .. new FirstMoney(turn, grid, joining, nodes).Steps(),
        ];

        void Verify(IEnumerable<NodeId> compared)
        {
            joining.TakeOffice();
            joining.VerifyAsAdmin(compared);
        }

        async Task ProvisionAsync()
        {
            await nodes.AwaitEmptyAsync();
            await nodes.ProvisionAsync();
        }

        async Task AskAsync()
        {
            await nodes.InstallAsync();
            DurableFile.Write(turn.Folder.Rights, RightsText(joining.Verified()));
            await first.WriteAsync();
        }

        async Task CreateAsync()
        {
            await first.ExecuteAsync();
            await second.WriteAsync();
        }

        async Task BackUpAsync()
        {
            if (backup is null)
                await key.FetchBackupAsync(second);
            await new Pieces(turn, nodes, [key.ReadBackup()!]).OfferAsync();
        }

        async Task TestAsync()
        {
            // Otherwise the test would begin the moment that a quorum has opened, and the other pieces would stay untested.
            if (turn.Stays && opening.Missing.FirstOrDefault() is { } late)
                throw new StepWaitsException($"{late} has yet to open their piece; to go on with a quorum, run this without --stay");
            await joining.ConnectAsync();
            await Finish.ShowKeyAsync(turn, key.Cluster, grid.Key, grid.Nodes);
            await key.TestAsync(pieces, backup!);
            await key.SignAsync(second);
            WriteKit(turn, joining.Verified());
            joining.WriteVariables(grid.OperatorKey, turn.Run.Connection!);
            if (grid is { Sharing: not null, Clients.Count: > 0 })
                turn.Ask("have each client run this command once more, before the folder is erased: that pins the key");
        }
    }

    private static FirstKey KeyOf(Turn turn, GridDescription grid, Founding founding, FoundingMotions motions, bool isAgreed)
    {
        if (grid.Sharing is not { } sharing)
            return new FirstCopiedKey(turn, grid, founding, motions);
        var key = new FirstSharedKey(turn, grid, founding, motions, sharing);

        // A permit that ends during the ceremony must not stop it.
        if (!isAgreed)
            key.CheckRules();
        return key;
    }

    private static List<KeyHolder> HoldersOf(GridDescription grid) =>
        [.. grid.AdminKeys, grid.OperatorKey, .. grid.RelayKeys, .. grid.ClientKeys];

    private static string RightsText(Charter charter) => string.Concat(charter.Rights!.Lines.Select(line => $"{line}\n"));

    private static void WriteKit(Turn turn, Charter charter)
    {
        new OutputFiles()
            .AddUnlessWritten(turn.Home[$"{OwnDirectory.Kit}/grid.json"], charter.Grid.Text)
            .AddUnlessWritten(turn.Home[$"{OwnDirectory.Kit}/admins.json"], charter.Admins.ToUtf8())
            .AddUnlessWritten(turn.Home[$"{OwnDirectory.Kit}/rights.txt"], Encoding.UTF8.GetBytes(RightsText(charter)))
            .Write();
        turn.Ask($"keep a copy of {turn.Home[OwnDirectory.Kit]} at another site, and at the end erase the other copies of the folder");
        turn.Ask("put the quarterly routine into somebody's calendar, and run 'vaultgrid doctor' before you deposit funds");
    }
}
