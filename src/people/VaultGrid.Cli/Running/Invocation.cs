using System.Collections.Concurrent;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Cli.Running;

/// <summary>One run of a command: its options, its screen, its clock, and the grid when it is first needed.</summary>
internal sealed class Invocation : IDisposable
{
    private readonly ParseResult _parsed;
    private readonly Lazy<Grids.GridDoor> _door;
    private readonly Lazy<GridPins?> _pins;
    private readonly CancellationToken _cancellation;
    private readonly Invocation? _caller;
    private readonly ConcurrentDictionary<string, bool> _toldOfEnd = new();
    private readonly bool _borrowsTyped;
    private GridVerifier? _verifier;
    private SignatureVerifier? _signatures;
    private DomainClient? _domains;
    private bool _hasWarned;

    public Invocation(ParseResult parsed, CancellationToken cancellation)
    {
        (_parsed, _cancellation, Sites) = (parsed, cancellation, new Grids.SiteCalls(this));
        var terminal = !Console.IsOutputRedirected;

        // Where a file's bytes go to standard output, the words about them go to the other.
        var isTaken = parsed
            .Tokens.Zip(parsed.Tokens.Skip(1))
            .Any(pair =>
                (pair.First.Value.EndsWith("out", StringComparison.Ordinal) || pair.First.Value == "--gif")
                && OutputFiles.IsStandardOutput(pair.Second.Value)
            );
        Screen = new Screen(isTaken ? Console.Error : Console.Out, Console.Error, parsed.GetValue(CommonOptions.Json), terminal)
        {
            Secrets = new GivenSecrets(parsed.Tokens.Select(token => token.Value)),
        };
        _door = new Lazy<Grids.GridDoor>(() => Grids.GridDoor.Open(this));
        _pins = new Lazy<GridPins?>(OpenPins);
    }

    /// <summary>A command that another runs as a part of its work. They have one connection, and nothing is typed twice.</summary>
    public Invocation(ParseResult parsed, Invocation caller)
        : this(parsed, caller.Cancellation)
    {
        (_caller, _door, _pins, _toldOfEnd) = (caller, caller._door, caller._pins, caller._toldOfEnd);
        (Connection, TypedPins, TypedPassphrases) = (caller.Connection, caller.TypedPins, caller.TypedPassphrases);
        Screen.WarnsOnly = true;
    }

    /// <summary>The same command once more, with its files read anew and a connection of its own. Nothing is typed twice.</summary>
    public Invocation(Invocation first)
        : this(first._parsed, first._cancellation)
    {
        TypedPins = first.TypedPins;
        TypedPassphrases = first.TypedPassphrases;
        _borrowsTyped = true;
    }

    public Screen Screen { get; }

    /// <summary>Stands for the user's options, variables and context, in a command that knows its grid by itself.</summary>
    public Grids.GridSettings? Connection { get; set; }

    /// <summary>Ends with the command; inside <see cref="Sites"/> also when another site has served.</summary>
    public CancellationToken Cancellation => Sites.Cancellation ?? _cancellation;

    public TypedPins TypedPins { get; } = new();

    /// <summary>Null in a command that opens each key once.</summary>
    public TypedPassphrases? TypedPassphrases { get; set; }

    /// <summary>Opens an administrator's own identity, which calls the grid where no client certificate is set up.</summary>
    public Func<TlsIdentity>? AdminIdentity { get; set; }

    /// <summary>True where <see cref="AdminIdentity"/> calls the grid even though a client certificate is set up.</summary>
    public bool CallsAsAdmin { get; set; }

    public TimeProvider Time { get; } = TimeProvider.System;

    /// <summary>Now, in whole seconds as documents have it.</summary>
    public DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(Time.GetUtcNow().ToUnixTimeSeconds());

    /// <summary>The grid, over REST and mutual TLS.</summary>
    public IVaultGrid Grid => _door.Value.Grid;

    /// <summary>The grid's Trusts, operators and Domains.</summary>
    public ITrustGrid Trusts => Grid.Trusts;

    /// <summary>The handles of keys of every custody, under the caller's certificate.</summary>
    public KeyDirectory Keys => new KeyDirectory(Grid, Identity, _door.Value.Authorities, Time, Pins).WithSharedKeys();

    /// <summary>The user's pins; null if none are given. A file that is given and can't be read ends the command.</summary>
    public GridPins? Pins => _pins.Value;

    /// <summary>Verifies the grid's answers; null without pins.</summary>
    public GridVerifier? Verifier => Pins is { } pins ? _verifier ??= new GridVerifier(Grid, pins, _door.Value.Authorities, Time) : null;

    /// <summary>Orders payments, and compares their requests with the orders.</summary>
    public OrderVerifier Orders => field ??= new OrderVerifier(Grid, Verifier) { Requester = Identity };

    /// <summary>Verifies every signature before it is shown; with pins, under the key that enclaves state.</summary>
    public SignatureVerifier Signatures => _signatures ??= Keys.Signatures;

    /// <summary>The use of Domains, under the caller's certificate.</summary>
    public DomainClient Domains => _domains ??= new DomainClient(Trusts, Identity, _door.Value.Authorities, Time) { Verifier = Verifier };

    /// <summary>The CAs that the user goes by, with the lists that commands have learned; no grid is asked for them.</summary>
    public KnownAuthorities Authorities => new(WithNewerLists(OwnAuthorities()));

    /// <summary>The way to other sites than the first.</summary>
    public Grids.SiteCalls Sites { get; }

    /// <summary>The CAs and lists of the connection, which only ever learn.</summary>
    public KnownAuthorities GridAuthorities => _door.Value.Authorities;

    /// <summary>The use of shared keys, under the caller's certificate.</summary>
    public SharedKeyCaller SharedKeys => _door.Value.SharedKeys;

    /// <summary>The caller's certificate and key.</summary>
    public TlsIdentity Identity => _door.Value.Identity;

    /// <summary>True where an address of a grid is known, so that what is missing can be asked for.</summary>
    public bool HasGrid => Grids.GridSettings.Of(this).Address is not null;

    /// <summary>True once the command has gone to the grid: one that was given all it needs stays away from it.</summary>
    public bool HasAskedGrid => _door.IsValueCreated;

    /// <summary>Reads the bundle that a command's own option names, as it is; else the connection's, with the newer lists.</summary>
    public Model.Certificates.TrustedAuthorities ReadTrusted(string path, bool isNamed) =>
        isNamed ? CertificateFile.ReadTrusted(path, Now) : WithNewerLists(CertificateFile.ReadTrusted(path, Now));

    private Model.Certificates.TrustedAuthorities WithNewerLists(Model.Certificates.TrustedAuthorities trusted)
    {
        var known = new KnownAuthorities(trusted);
        known.TakeLearned(Grids.GridDoor.LearnedDirectory, Now);
        if (HasAskedGrid)
            _ = known.Take(GridAuthorities.Current.ToBundle(), Now);
        return known.Current;
    }

    private Model.Certificates.TrustedAuthorities OwnAuthorities() =>
        Grids.GridSettings.Of(this).Authorities is { } path
            ? CertificateFile.ReadTrusted(path, Now)
            : throw CommandEndedException.Usage(
                "no CA bundle is given",
                "give --grid-authorities FILE or VAULTGRID_AUTHORITIES: certificates are verified under your own copy of the root"
            );

    private GridPins? OpenPins()
    {
        if (Grids.GridSettings.Of(this).Pins is not { } path)
            return null;
        return GridPins.Open(path).Is(out var pins, out var refusal)
            ? pins
            : throw CommandEndedException.Usage(
                refusal.Detail,
                "get the file from your administrators, or write it with 'vaultgrid pins new'"
            );
    }

    /// <summary>The <see cref="Verifier"/> for an answer that the user will rely on. Without pins, the first call warns.</summary>
    public GridVerifier? VerifierOrWarn() => PinsOrWarn() is null ? null : Verifier;

    /// <summary>The same for a check that needs no grid.</summary>
    public GridPins? PinsOrWarn()
    {
        if (Pins is null && !_hasWarned)
            Screen.Progress($"warning: not verified: without --pins or {GridPins.Variable}, this is only the grid's word");
        _hasWarned = true;
        return Pins;
    }

    /// <summary>Shows what the client does or finds by itself.</summary>
    public void Tell(ClientNotice notice)
    {
        // Lists that can't be had are no news until they run out, and then the command's error says so.
        if (notice.Kind == ClientNoticeKind.ListsNotRefreshed)
            return;

        // One certificate may both sign and call.
        if (notice.Kind != ClientNoticeKind.CertificateEnds || _toldOfEnd.TryAdd($"{Now:yyyy-MM-dd} {notice.Text}", true))
            Screen.Progress(notice.IsWarning ? $"warning: {notice.Text}" : notice.Text);
    }

    public T Get<T>(Option<T> option) => _parsed.GetValue(option)!;

    public T Get<T>(Argument<T> argument) => _parsed.GetValue(argument)!;

    public string GetArgument(string name) => _parsed.GetRequiredValue<string>(name);

    /// <summary>True where an option was given expressly, and is not just its default.</summary>
    public bool IsGiven(Option option) => _parsed.GetResult(option) is { Implicit: false };

    /// <summary>The value of an option that this form of the command can't do without.</summary>
    public T Need<T>(Option<T?> option, string why)
        where T : class => _parsed.GetValue(option) ?? throw CommandEndedException.Usage($"{option.Name} is missing: {why}");

    public void Dispose()
    {
        if (_caller is not null)
            return;
        if (_pins is { IsValueCreated: true, Value.SaveFailure: { } failure })
            Screen.Progress($"warning: the newest pins were not kept: {failure}");
        if (_door.IsValueCreated)
            _door.Value.Dispose();
        if (_borrowsTyped)
            return;
        TypedPins.Dispose();
        TypedPassphrases?.Dispose();
    }
}
