using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;

namespace VaultGrid.Cli.Guides;

/// <summary>One participant's run of a guide.</summary>
internal sealed class Turn
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private readonly Lazy<string?> _passphraseFile;

    /// <param name="run">The command.</param>
    /// <param name="options">Its options.</param>
    /// <param name="matched">The last value of everything that the participant has compared in this sitting.</param>
    public Turn(Invocation run, GuideOptions options, Dictionary<string, string> matched)
    {
        (Run, Options) = (run, options);
        Me = run.Get(options.As) is { } name ? new Participant(name) : null;
        Folder = new SharedFolder(run.Get(options.Folder));
        Home = new OwnDirectory(run.Get(options.Home));
        Heard = new Comparison(this, matched);
        _passphraseFile = new(() => PassphraseSource.FileOf(run, $"the passphrase of {Me}"));
    }

    public Invocation Run { get; }

    public GuideOptions Options { get; }

    /// <summary>Null for somebody who only asks what is next.</summary>
    public Participant? Me { get; }

    public SharedFolder Folder { get; }

    public OwnDirectory Home { get; }

    public Comparison Heard { get; }

    /// <summary>What the participant is to read, to pass on, or to do by hand.</summary>
    public Report Said { get; } = new(new JsonObject());

    public string? PassphraseFile => _passphraseFile.Value;

    public bool IsFast => Run.Get(Options.Fast);

    public bool Yes => Run.Get(Options.Yes);

    public bool Stays => Run.Get(Options.Stay);

    /// <summary>True once a step has been taken.</summary>
    public bool HasWorked { get; set; }

    /// <summary>True where the guide may need the participant again.</summary>
    public bool HasPartLeft { get; set; }

    /// <summary>The command as which a sitting goes on, with the key that is unlocked.</summary>
    public string[]? Sequel { get; set; }

    /// <summary>The passphrase of a key file or of the CAs, which is asked for once in a sitting.</summary>
    public SecretBytes PassphraseOf(string path, Func<SecretBytes> ask) => Run.TypedPassphrases!.Once(path, ask);

    public void Did(string what) => Run.Screen.Progress(what);

    /// <summary>Adds a value to the answer.</summary>
    public void Result(string member, string label, string value)
    {
        Said.Json[member] = value;
        Said.Line($"{label}: {value}");
    }

    /// <summary>Adds something that the participant has to do by hand.</summary>
    public void Ask(string what)
    {
        (Said.Json["todo"] ??= new JsonArray()).AsArray().Add((JsonNode)what);
        Said.Line($"to do: {what}");
    }

    /// <summary>Repeats work while the grid is starting, or its nodes are catching up with each other.</summary>
    public async Task PatientlyAsync(Func<Task> work)
    {
        var (started, told) = (Run.Time.GetTimestamp(), "");
        while (true)
        {
            try
            {
                await work();
                return;
            }
            catch (CommandEndedException ended) when (Passes(ended) && Run.Time.GetElapsedTime(started) < Patience)
            {
                if (told != ended.Message)
                    Did($"waiting: {ended.Message}");
                told = ended.Message;
                await Task.Delay(Pause, Run.Time, Run.Cancellation);
            }
        }
    }

    /// <summary>True for what may pass while one waits.</summary>
    public static bool Passes(CommandEndedException ended) =>
        ended.Exit is ExitCode.Unreachable or ExitCode.Unconfirmed
        || (
            RefusalCodes.TryParse(ended.Code, out var code)
            && code is RefusalCode.WitnessPending or RefusalCode.StateStale or RefusalCode.PhaseRefused
        );
}
