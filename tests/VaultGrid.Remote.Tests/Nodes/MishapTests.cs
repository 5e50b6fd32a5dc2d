using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

[Long]
public sealed class MishapTests
{
    /// <summary>One node and 15 mishaps for each; with SOAK=1 25 nodes and 80.</summary>
    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void A_user_with_a_quorum_keeps_their_keys_and_no_one_time_key_is_used_twice(bool isGuarded, bool isWitnessed)
    {
        var random = Seeded.New(out var seed);
        var (nodes, mishaps) = Soak.IsOn ? (25, 80) : (1, 15);
        for (var round = 0; round < nodes; round++)
        {
            using var life = new NodeLife(random, isGuarded, isWitnessed);
            var failure = Record.Exception(() => life.Run(mishaps));
            Assert.True(failure is null, $"{seed}, node {round}: {string.Join(", ", life.Story)}: {failure}");
        }
    }

    /// <summary>A node, its operator who follows the manual, and a user with three devices of which two approve.</summary>
    private sealed class NodeLife : IDisposable
    {
        private readonly Random _random;
        private readonly Workbench _node;
        private readonly string? _guard;
        private readonly List<Backup> _backups = [];
        private readonly HashSet<byte> _lost = [];
        private readonly List<Envelope> _opened = [];
        private readonly HashSet<uint> _batches = [];
        private readonly Dictionary<byte, SecretIdentity> _identities = [];
        private Dictionary<string, byte[]> _keys = [];
        private byte[] _devices = [1, 2, 3];
        private byte _newest = 3;
        private uint _revision;

        public NodeLife(Random random, bool isGuarded, bool isWitnessed)
        {
            (_random, _node) = (random, new Workbench(isGuarded ? null : [], lamportHeight: 5) { IsWitnessed = isWitnessed });
            _guard = isGuarded ? Path.Combine(_node.Folder, "guard") : null;
            _node.Settings = _node.Settings with { LogFileBytes = 1024, LogLimit = 16 * 1024 };
        }

        public List<string> Story { get; } = [];

        private byte[] Quorum => [.. _devices.Except(_lost)];

        public void Run(int mishaps)
        {
            var devices = _devices.Aggregate(new DeviceSet(2, []), (set, device) => set.With(CardOf(device)));
            Do(new UserCommand.ChangeDevices(devices), _devices);
            View(new UserCommand.ListKeys());
            MakeKey();
            BackUp();
            Action[] all = [MakeKey, BackUp, PutBack, PutBack, DamageFile, DamageFile, JumpClock, LoseDevice];
            for (var left = mishaps; left > 0; left--)
            {
                _node.Time.Advance(TimeSpan.FromMinutes(2));
                var mishap = all[_random.Next(all.Length)];
                Story.Add(mishap.Method.Name);
                mishap();
                CheckKeys();
            }
        }

        public void Dispose()
        {
            _identities.Values.ToList().ForEach(identity => identity.Dispose());
            _node.Dispose();
        }

        private void MakeKey()
        {
            var name = $"key-{Story.Count}";
            _keys = new(_keys) { [name] = View(new UserCommand.CreateKey(name)).Find(name)!.Public };
        }

        private void BackUp() => _backups.Add(new(new NodeCopy(_node.Settings, _guard), _keys, _devices));

        private void PutBack()
        {
            var usable = _backups.FindAll(backup => backup.Devices.Except(_lost).Count() >= 2);
            if (usable.Count == 0)
                return;
            var (copy, keys, devices) = usable[_random.Next(usable.Count)];

            // Only a platform can tell of a snapshot.
            var way = _random.Next(_node.IsWitnessed ? 5 : 4);
            Story.Add($"way {way}");
            switch (way)
            {
                case 0:
                    copy.PutOver();
                    break;
                case 1:
                    copy.PutOver(name => name.EndsWith(".sealed", StringComparison.Ordinal));
                    break;
                case 2:
                    copy.PutInPlace();
                    break;
                case 3:
                    copy.PutInPlace(name => name.StartsWith("inner", StringComparison.Ordinal));
                    break;
                default:
                    copy.RollBack();
                    break;
            }

            (_keys, _devices) = (keys, devices);
            Start(saysRestore: _random.Next(2) == 0);
        }

        private void DamageFile()
        {
            string[] store = ["store.sealed", "accounts", "sealing.key", "inner"];
            string[] paths =
            [
                .. Directory
                    .GetFileSystemEntries(_node.Settings.Directory.Root, "*", SearchOption.AllDirectories)
                    .Where(path => !store.Contains(Path.GetFileName(path)) && !path.Contains("accounts", StringComparison.Ordinal))
                    .Order(StringComparer.Ordinal),
                .. LogFolders
                    .FilesIn(Path.Combine(_node.Settings.Directory.Inner, "audit"))
                    .TakeLast(1)
                    .SelectMany(file => Enumerable.Repeat(file.Path, 8)),
                .. _guard is null ? [] : Enumerable.Repeat(_guard, 3),
            ];
            var path = paths[_random.Next(paths.Length)];
            Story.Add(Path.GetFileName(path));
            if (Directory.Exists(path))
                Directory.Delete(path, recursive: true);
            else if (File.ReadAllBytes(path) is not [_, ..] bytes || path == _node.Settings.Directory.InnerOptions || _random.Next(3) == 0)
                File.Delete(path);
            else
                File.WriteAllBytes(
                    path,
                    _random.Next(2) == 0 ? bytes[.._random.Next(bytes.Length)] : Flipped(bytes, _random.Next(bytes.Length))
                );
            Start(saysRestore: false);
        }

        private void JumpClock()
        {
            _node.ClockSkew = TimeSpan.FromDays(_random.Next(1, 4000) * (_random.Next(2) == 0 ? 1 : -1));
            if (_random.Next(2) == 0)
                PutBack();
            Cycle([], wantsNonces: true);
            if (_node.IsWitnessed)
                Assert.Contains("its clock", _node.Result.Fault, StringComparison.Ordinal);
            _node.ClockSkew = TimeSpan.Zero;
        }

        private void LoseDevice()
        {
            if (Quorum.Length == 3)
                _lost.Add(_devices[_random.Next(3)]);
            var (set, left) = (View(new UserCommand.ListKeys()).Devices, Quorum);
            var kept = set.Members.Where(member => left.Any(device => CardOf(device) == member.Card));
            _newest++;
            Do(new UserCommand.ChangeDevices((set with { Members = [.. kept] }).With(CardOf(_newest))), [.. left, _newest]);
            _devices = [.. left, _newest];
        }

        private void Start(bool saysRestore)
        {
            NodeRepair.BeforeSwitching(_node.Settings);
            if (saysRestore || _node.RunInner().Refusal is not null)
            {
                _ = Administration.Restore(_node.Settings, _guard is null ? [] : ["--version-guard", _guard]).Value;
                _ = _node.RunInner().Value;
            }

            Assert.Empty(NodeRepair.Run(_node.Settings, "alps").Value);
            Assert.Equal(_node.Card, OwnFiles.ReadCard<NodeCard>(_node.Settings.Directory.Card).Value);
            using var outer = IdentityFile.Open(_node.Settings.Directory.Outer, null).Value;
            Assert.Equal(_node.Card.Outer, outer.Public);
        }

        private void CheckKeys()
        {
            // Envelopes come again, and the platform asks for a batch whether it needs one or not.
            var again = Cycle([.. _opened.TakeLast(60)], wantsNonces: true);
            Assert.All(again.Answers, answer => Assert.Empty(answer.Packet));

            var view = View(new UserCommand.ListKeys());
            Assert.Equal(_keys.Keys.Order(), view.Keys.Select(key => key.Name).Order());
            Assert.All(view.Keys, key => Assert.Equal(_keys[key.Name], key.Public));
            var signed = Do(new UserCommand.Sign(view.Keys[_random.Next(view.Keys.Count)].Name, Payment(0)), Quorum[..2]);
            Assert.Single(Wired.Parse<Several<PartSignature>>(signed).Value.Items);
        }

        private AccountView View(UserCommand command)
        {
            var view = Wired.Parse<AccountView>(Do(command, Quorum[..2])).Value;
            _revision = view.Target.Revision;
            return view;
        }

        // As a device does: the same instruction again until an answer comes.
        private byte[] Do(UserCommand command, byte[] approvers)
        {
            var target = new Target(_node.Card.Identity.Id, _node.Owner.Public.Id, _revision);
            var instruction = new Instruction([target], _node.Time.GetUtcNow().AddHours(1), command);
            var proposal = Workbench.Approved(instruction, [.. approvers.Select(Identity)]);
            for (var attempt = 0; attempt < 4; attempt++)
            {
                while (!_node.HasNonces)
                    Cycle([], wantsNonces: true);
                var (envelope, tunnel) = _node.Seal(proposal, Identity(approvers[0]));
                if (attempt == 0 && _random.Next(5) == 0)
                    CutPower(envelope);
                if (Cycle([envelope]).Answers is [{ Packet.Length: > 0 } answer])
                {
                    _opened.Add(envelope);
                    return Workbench.Open(tunnel, answer).Value;
                }

                tunnel.Dispose();
            }

            throw new InvalidOperationException("No answer came.");
        }

        private void CutPower(Envelope envelope)
        {
            var cut = (CommitStep)_random.Next(4);
            Story.Add($"power cut at {cut}");
            _node.Post([envelope], wantsNonces: true);
            Assert.Throws<OperationCanceledException>(() =>
                _node.RunInner(step => _ = step == cut ? throw new OperationCanceledException() : 0)
            );
            NodeRepair.BeforeSwitching(_node.Settings);
            _ = _node.RunInner().Value;
        }

        private Delivery Cycle(Envelope[] envelopes, bool? wantsNonces = null)
        {
            _node.Time.Advance(TimeSpan.FromSeconds(20));
            _node.Post(envelopes, wantsNonces: wantsNonces);

            // Rolled back again and again in one day, a node takes that for the work of a second one, and asks for its operator.
            if (_node.RunInner().Refusal is { } refusal)
            {
                Assert.Contains("the other copy", refusal.Detail, StringComparison.Ordinal);
                Start(saysRestore: true);
                return Cycle(envelopes, wantsNonces);
            }

            var delivery = _node.Collect()!;
            if (delivery.Batch is { } batch)
                Assert.True(_batches.Add(batch.Number), $"Lamport key {batch.Number} signed twice");
            return delivery;
        }

        private SecretIdentity Identity(byte device) =>
            _identities.TryGetValue(device, out var known) ? known : _identities[device] = Party(device);

        private DeviceCard CardOf(byte device) => new($"device-{device}", Identity(device).Public);

        private sealed record Backup(NodeCopy Copy, Dictionary<string, byte[]> Keys, byte[] Devices);
    }
}
