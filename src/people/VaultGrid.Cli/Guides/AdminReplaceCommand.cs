using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Cli.Guides.Succession;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Guides;

/// <summary>
/// When an administrator leaves (docs/operate/routine.md): a successor takes their place in every policy, and in new backups.
/// </summary>
internal sealed class AdminReplaceCommand()
    : GuideCommand(
        "replace-admin",
        "Replace an administrator in every policy, and back the keys up anew: does your part, and says who is next",
        "vaultgrid grid replace-admin 3 4 succession --as operator",
        restoresKeys: false
    )
{
    private const string NameFile = "name.txt";

    private readonly Argument<int> _leaver = Inputs.Argument<int>(
        "LEAVER",
        "The number of the administrator who leaves",
        ArgumentArity.ExactlyOne
    );
    private readonly Argument<int> _successor = Inputs.Argument<int>(
        "SUCCESSOR",
        "A number that no administrator has had",
        ArgumentArity.ExactlyOne
    );
    private readonly Option<string?> _name = Inputs.Optional(
        "--name NAME",
        "For the operator's first run: the successor's name in the policies"
    );

    protected override string Typed(Invocation run) => $"vaultgrid grid replace-admin {run.Get(_leaver)} {run.Get(_successor)}";

    protected override void Remind(Turn turn) => OwnKeys.Remind(turn, [SuccessorOf(turn).Holder]);

    protected override IReadOnlyList<Step> Plan(Turn turn)
    {
        var (successor, seats) = (SuccessorOf(turn), Seat.In(turn.Folder));
        string[] names = turn.Folder.Word(NameFile) is { } name ? [$"{turn.Run.Get(_successor)}={name}"] : [];
        var changes = new SeatChanges(turn, successor, seats, names);
        return
        [
            Step.Of(Participant.Operator, "find the policies that list the leaver", () => seats is not [], SurveyAsync),
            OwnKeys.Make(turn, [successor.Holder]),
            Step.Of(
                Participant.Officer,
                "certify the successor",
                () => successor.Swap is not null && File.Exists(successor.ParcelPath),
                Step.AtOnce(() => successor.Certify(seats))
            ),
            Step.Of(Participant.Operator, "publish that, and ask for the new policies", () => changes.AreWritten, AskAsync),
            .. changes.Approvals(),
            Finish.With(turn, "put the new policies in force", successor, changes.ExecuteAsync, mark: "replaced"),
            Step.Of(
                Participant.Officer,
                "revoke the leaver, unless that is done",
                () => successor.IsLeaverRevoked,
                Step.AtOnce(successor.RevokeLeaver)
            ),
            KeepOwnFiles(turn, successor, changes),
            Finish.With(turn, "publish the revocation, and back the keys up anew", successor, BackUpAsync),
            .. new FreshBackups(turn, successor, connect: () => Task.CompletedTask).Steps(),
        ];

        async Task SurveyAsync()
        {
            if (turn.Run.Get(_name) is { } given)
                DurableFile.Write(turn.Folder[NameFile], AdminNames.Understand($"{turn.Run.Get(_successor)}={given}").Name);
            if (!await Seat.SurveyAsync(turn, successor))
                throw CommandEndedException.Usage($"no policy of this grid lists {successor.Leaver}");
        }

        async Task AskAsync()
        {
            await PublishAsync();
            _ = await Seat.SurveyAsync(turn, successor);
            var asked = new SeatChanges(turn, successor, Seat.In(turn.Folder), names);
            _ = await asked.TellOpenWorkAsync();
            await asked.WriteAsync();
        }

        async Task BackUpAsync()
        {
            // Enclaves never forget a revocation, and a key that was made meanwhile may need the leaver for its quorum.
            if ((await Seat.AskAsync(turn.Run)).Find(seat => seat.Lists(successor.Leaver)) is { } held)
                throw new StepWaitsException(
                    $"{held.Title} still lists {successor.Leaver}: change that with --replace-admin before anybody publishes the officer's lists"
                );
            await PublishAsync();
            await new BackupRenewal(turn, successor).RunAsync(SharedBackup.In(turn.Home[OwnDirectory.Kit]));
        }

        Task PublishAsync() => turn.Run.CallAsync("grid", "routine", successor.ParcelPath, "--renewed", turn.Home["renewed"]);
    }

    // Nobody but the successor is waited for. The others do it whenever they next have the folder.
    private static Step KeepOwnFiles(Turn turn, Successor successor, SeatChanges changes)
    {
        var newcomer = successor.Holder.Who;
        var state = $"{successor.FirstKey}";
        return new Step(
            "keep your certificate, or the new admins.json",
            [newcomer, Participant.Officer, .. changes.Staying],
            IsDoneBy,
            Step.AtOnce(Keep)
        )
        {
            StaysOpen = true,
            IsEnough = () => IsDoneBy(newcomer),
        };

        bool IsDoneBy(Participant who) => turn.Folder.IsMarked($"kept-{who.Stem}", state);

        void Keep()
        {
            if (turn.Me == newcomer)
            {
                _ = OwnKeys.PublicKeyOf(turn, successor.Holder);
                DurableFile.Write(turn.Home[$"{newcomer.Stem}.pem"], InputFile.Bytes(successor.CertificatePath));
                turn.Ask("get admins.json, pins.json and authorities.pem from another administrator, never from this folder");
            }
            else if (SharedFolder.Sound(turn.Home.Admins, AdminsInForce.Read) is { } own && changes.AdminsAfter(own) is { } next)
            {
                _ = successor.Compare();
                DurableFile.Write(turn.Home.Admins, next.ToUtf8());
                turn.Did($"{turn.Home.Admins} is policy {next.Number} now");
            }

            turn.Folder.Mark($"kept-{turn.Me!.Stem}", state);
        }
    }

    private Successor SuccessorOf(Turn turn) =>
        (turn.Run.Get(_leaver), turn.Run.Get(_successor)) is (> 0 and var leaver, > 0 and var number) && leaver != number
            ? new Successor(turn, leaver, number)
            : throw CommandEndedException.Usage(
                "LEAVER and SUCCESSOR are two administrators' numbers",
                "somebody with a new key gets a new number too"
            );
}
