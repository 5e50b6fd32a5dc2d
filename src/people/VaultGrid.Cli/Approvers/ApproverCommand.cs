using VaultGrid.Ceremony.Approvals;
using VaultGrid.Cli.Approvals;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvers;

internal sealed class ApproverCommand : LeafCommand
{
    // The relay's console links to it (Site/requests/own-key.js).
    public const ushort DefaultPort = 8450;
    private const ushort DefaultHours = 12;

    private readonly AdminKeyOptions _admin = new();
    private readonly Option<bool> _reviewer = Inputs.Flag("--reviewer", "Decide screening cases, with your client certificate");
    private readonly Option<ushort?> _port = Inputs.Optional<ushort?>(
        "--port N",
        $"The console's port; 0 takes a free port [default: {DefaultPort} on 127.0.0.1, or that of --origin]"
    );
    private readonly Option<bool> _noBrowser = Inputs.Flag("--no-browser", "Only print the address [default: in a pipe]");
    private readonly Option<ushort?> _hours = Inputs.Optional<ushort?>(
        "--hours N",
        $"Stop after this long, which locks your key [default: {DefaultHours}; never with --origin]"
    );
    private readonly PhoneOptions _phones = new();

    public ApproverCommand()
        : base(
            "approver",
            "Approve, reject, release and freeze in your browser, on pages that this program verifies",
            "vaultgrid approver --admin-cert admin-1.pem --admin-key admin-1.key"
        ) => Omit(_admin.Signature, _admin.Signer);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Pins is null)
            throw CommandEndedException.Usage(
                "the approver verifies what it shows, and that takes pins",
                "get pins.json from the operator, and give it by --pins, or once by 'vaultgrid grid use'"
            );

        if (run.Get(_reviewer))
        {
            if (_phones.AreGiven(run) || run.IsGiven(_admin.Certificate) || run.IsGiven(_admin.Key))
                throw CommandEndedException.Usage(
                    "--reviewer takes neither an administrator's key nor --origin",
                    "give --client-cert and --client-key"
                );
            return await ServeAsync(run, run.Identity.Certificate, statement => run.Identity.SignStatement(statement));
        }

        if (_phones.AreGiven(run))
            return run.IsGiven(_admin.Key)
                ? throw CommandEndedException.Usage(
                    "a host for phones gets no administrator's key",
                    "it calls the grid with a client's certificate"
                )
                : await ApproverHost.RunAsync(run, _phones.Open(run, run.Get(_port)), run.Get(_hours));

        // What a person asks for here bears their name, and not that of a client whose certificate the shell names.
        run.CallsAsAdmin = !run.IsGiven(CommonOptions.ClientCertificate);
        using var sitting = new Sitting(run, _admin);
        _ = Approver.CheckSigner(sitting.Signer, sitting.Key).OrEnd();
        return await ServeAsync(run, sitting.Signer, statement => sitting.Key.SignStatement(statement));
    }

    private Task<Report> ServeAsync(Invocation run, RoleCertificate person, Func<byte[], byte[]> sign)
    {
        var door = new LoopbackDoor(run, run.Get(_port) ?? DefaultPort, person, sign);
        return ApproverHost.RunAsync(
            run,
            door,
            run.Get(_hours) ?? DefaultHours,
            opensBrowser: !run.Get(_noBrowser) && !Console.IsOutputRedirected
        );
    }
}
