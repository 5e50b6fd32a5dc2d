using VaultGrid.Cli.Files;
using VaultGrid.Cli.Grids;
using VaultGrid.Cli.Guides.Hosts;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>A participant compares the grid's fingerprint, and takes what is theirs from the folder into their own directory.</summary>
internal sealed class Joining(Turn turn, GridDescription grid, Founding founding, NewNodes nodes)
{
    /// <summary>Hosts get their configuration, and clients their files. Nothing waits for a client.</summary>
    public Step Hosts(IReadOnlyList<KeyHolder> clients)
    {
        var hosts = grid.Hosts.Select(host => Participant.Host(host.Name)).ToList();
        return new Step(
            "write this machine's files, and start what it runs",
            [.. hosts, .. clients.Select(client => client.Who)],
            IsDoneBy,
            Step.AtOnce(Take)
        )
        {
            IsEnough = () => hosts.TrueForAll(IsDoneBy),
            StaysOpen = true,
        };

        void Take()
        {
            if (clients.FirstOrDefault(client => client.Who == turn.Me) is { } client)
                WriteVariables(client, AsClient(client, turn.Run.Get(CommonOptions.PassphraseFile)));
            else
                AsHost();
            if (turn.Me == Participant.Person(turn.Me!.Id))
                ExplainLogin(turn.Me.Id);
            turn.Folder.Mark(turn.Me.Stem, StateOf(turn.Me));
        }
    }

    /// <summary>A step for which the operator needs the grid.</summary>
    public Step Operator(string what, Func<bool> isDone, Func<Task> work) => Step.Of(Participant.Operator, what, isDone, async () =>
        {
            await ConnectAsync();
            await work();
        });

    /// <summary>What the folder holds, once the participant has heard that the officer vouches for it.</summary>
    public Charter Verified()
    {
        turn.Heard.Grid(founding.Charter);
        return founding.Charter;
    }

    /// <summary>An administrator's check that some nodes are the ones that their hosts show, and obey the administrators.</summary>
    public void VerifyAsAdmin(IEnumerable<NodeId> compared)
    {
        var admins = Verified().Admins;
        foreach (var cluster in grid.Clusters)
            OwnAdmins.Check(turn, admins, cluster);
        nodes.VerifyAsAdmin(admins, compared);
    }

    /// <summary>A new grid's administrator checks the first policy, and keeps it as their own.</summary>
    public void TakeOffice()
    {
        var admins = Verified().Admins;
        Collect(grid.AdminKeys.Single(admin => admin.Who == turn.Me));
        var keys = grid.AdminKeys.Select(admin =>
            admin.Who == turn.Me ? OwnKeys.PublicKeyOf(turn, admin) : turn.Folder.PublicKey(admin.Who)
        );
        if (admins.Hash() != grid.FirstAdmins([.. keys.OfType<CertificateKey>()]).Hash())
            throw CommandEndedException.Unverified("the administrators' policy is not that of the description, with your key");
        if (!File.Exists(turn.Home.Admins))
            DurableFile.Write(turn.Home.Admins, admins.ToUtf8());
    }

    /// <summary>Takes the holder's certificate and the bundle.</summary>
    private void Collect(KeyHolder me)
    {
        var authorities = WithOwnLists(Verified().Authorities);
        DurableFile.Write(turn.Home[$"{me.Files}.pem"], CertificateOf(me, authorities));
        DurableFile.Write(turn.Home.Bundle, authorities.ToBundle().ToPem());
    }

    /// <summary>
    /// From here on, commands call the described grid as the operator, whatever other grid the user's settings name. The grid gets the
    /// folder's lists, which the officer may have renewed since the last step.
    /// </summary>
    public async Task ConnectAsync()
    {
        // The folder is read anew for each step, and the connection may be an earlier step's.
        _ = Verified();
        if (turn.Run.Connection is not null)
            return;
        ConnectAs(grid.OperatorKey);
        await nodes.PublishAsync();
    }

    /// <summary>From here on, commands call the described grid as one of its clients.</summary>
    public void ConnectAs(KeyHolder client)
    {
        var settings = AsClient(client, turn.PassphraseFile);
        turn.Run.Connection = settings with { Address = turn.Run.Get(CommonOptions.Grid) ?? settings.Address };
    }

    /// <summary>Writes the variables with which a client's later commands reach the grid.</summary>
    public void WriteVariables(KeyHolder me, GridSettings settings)
    {
        var full = settings.WithFullPaths();
        (string Name, string? Value)[] variables =
        [
            ("VAULTGRID_GRID", full.Address),
            ("VAULTGRID_AUTHORITIES", full.Authorities),
            (GridPins.Variable, full.Pins),
            ("VAULTGRID_CLIENT_CERT", full.ClientCertificate),
            ("VAULTGRID_CLIENT_KEY", full.ClientKey),
            ("VAULTGRID_PASSPHRASE_FILE", full.PassphraseFile),
        ];
        var lines = variables
            .Where(variable => variable.Value is not null)
            .Select(variable => $"export {variable.Name}={Quoted(variable.Value!)}\n");
        DurableFile.Write(turn.Home[$"{me.Files}.env"], string.Concat(lines));
        turn.Ask($"to call the grid from a shell, run: . {Quoted(turn.Home[$"{me.Files}.env"])}");
    }

    private static string Quoted(string word) => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    // Another description or certificate makes the step due again.
    private string StateOf(Participant who) =>
        Hash256.Sha256([.. grid.Canonical, .. (turn.Folder.Certificate(who)?.Der ?? default).Span]).ToString();

    private bool IsDoneBy(Participant who) => turn.Folder.IsMarked(who.Stem, StateOf(who));

    private GridSettings AsClient(KeyHolder me, string? passphraseFile)
    {
        Collect(me);
        var policies = Verified().Policies.Select(policy => policy.Hash()).ToList();
        if (!File.Exists(turn.Home.Pins))
            DurableFile.Write(turn.Home.Pins, GridPins.ToUtf8(PinSet.Of(policies[^1])));
        else if (!policies.Contains(GridPins.Open(turn.Home.Pins).OrEnd().Current.FirstAdmins))
            throw OfAnotherGrid(turn.Home.Pins);
        return new GridSettings
        {
            Address = grid.Address.GetLeftPart(UriPartial.Authority),
            Authorities = turn.Home.Bundle,
            Pins = turn.Home.Pins,
            ClientCertificate = turn.Home[$"{me.Files}.pem"],
            ClientKey = OwnKeys.PrivateKey(turn, me.Files),
            PassphraseFile = passphraseFile,
        };
    }

    private void ExplainLogin(string name)
    {
        var root = turn.Home["grid.root.pem"];
        DurableFile.Write(root, string.Concat(Verified().Authorities.Roots.Select(each => CertificateFile.ToPem(each.Der))));
        var packed = turn.Home[$"{name}.p12"];
        var inputs = $"-in {Quoted(turn.Home[$"{name}.pem"])} -inkey {Quoted(OwnKeys.PrivateKey(turn, name))}";
        turn.Ask($"pack your key for the browser: openssl pkcs12 -export {inputs} -out {Quoted(packed)}");
        turn.Ask($"in a browser that you keep for this work, import {packed} as your certificate and {root} as an authority");
        turn.Result("console", "console", $"{grid.Address}console");
    }

    private void AsHost()
    {
        var authorities = Verified().Authorities;
        if (grid.RelayKeys.FirstOrDefault(relay => relay.Who == turn.Me) is { } me)
            HostFiles.WriteRelay(turn, CertificateOf(me, authorities), authorities);
        HostFiles.Write(turn, grid);
    }

    // The text is made of what was verified: the folder's file may have changed since.
    private string CertificateOf(KeyHolder me, TrustedAuthorities authorities)
    {
        var path = turn.Folder.CertificatePath(me.Who);
        var certificate = new KnownAuthorities(authorities).Verify(CertificateFile.Read(path), me.Identity.Role, turn.Run.Now).OrEnd(path);
        if (certificate.Identity != me.Identity || !certificate.Key.Equals(OwnKeys.PublicKeyOf(turn, me)))
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.CertificateKey, $"{path} is not your key's certificate as {me.Identity}")
            );
        return CertificateFile.ToPem(certificate, authorities);
    }

    // Lists never go back.
    private TrustedAuthorities WithOwnLists(TrustedAuthorities vouched)
    {
        if (!File.Exists(turn.Home.Bundle))
            return vouched;
        var own = CertificateFile.ReadTrusted(turn.Home.Bundle, turn.Run.Now);
        return vouched.Roots.Contains(own.Root)
            ? NewNodes.Newest(vouched, own.ToBundle(), turn.Run.Now, turn.Home.Bundle, turn.Run.Screen.Progress)
            : throw OfAnotherGrid(turn.Home.Bundle);
    }

    private static CommandEndedException OfAnotherGrid(string path) =>
        CommandEndedException.Usage($"{path} is of another grid", "move it away, or name another directory of your own with --home");
}
