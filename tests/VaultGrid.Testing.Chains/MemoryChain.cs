namespace VaultGrid.Testing.Chains;

/// <summary>
/// A blockchain with any number of nodes. Nothing happens by itself, and the same calls give the same hashes. It begins with block 0, in
/// which only the payers have money. The pool is the miners'; EVM nodes share it, and each Bitcoin node has its own.
/// </summary>
public abstract class MemoryChain
{
    /// <summary>How many strangers have money to <see cref="Pay"/> with.</summary>
    public const int Payers = 4;

    private readonly string _name;
    private readonly TimeProvider _time;

    private protected MemoryChain(string name, TimeProvider time) => (_name, _time) = (name, time);

    public IReadOnlyList<MemoryNode> Nodes { get; private set; } = [];

    public abstract ulong Height { get; }

    /// <summary>While true, blocks demand and nodes quote <see cref="Surge"/> times the usual fee. What offers less waits.</summary>
    public bool IsCongested { get; set; }

    /// <summary>By default just enough to hold up an EVM transaction, which offers twice the base fee.</summary>
    public int Surge { get; set; } = 3;

    /// <summary>All that the present blocks have paid, oldest first. That includes change and cancellations, and leaves out fees.</summary>
    public abstract IEnumerable<Transfer> Transfers { get; }

    /// <summary>The hashes of the transactions in the pool.</summary>
    public abstract IReadOnlyList<string> Waiting { get; }

    /// <summary>The mistakes that nodes of this family can make.</summary>
    public abstract IReadOnlyList<WrongAnswer> WrongAnswers { get; }

    /// <summary>Guards every change and every answer: outside a simulation, a client calls from several threads.</summary>
    internal Lock Gate { get; } = new();

    private protected DateTimeOffset Now => _time.GetUtcNow();

    private protected int FeeFactor => IsCongested ? Surge : 1;

    public MemoryNode AddNode()
    {
        lock (Gate)
        {
            Nodes = [.. Nodes, new MemoryNode(this, new Uri($"http://node-{Nodes.Count + 1}.{_name}.invalid/"))];
            return Nodes[^1];
        }
    }

    /// <summary>Adds blocks. The first takes all of the pool that can be mined.</summary>
    public void Mine(int blocks = 1)
    {
        lock (Gate)
        {
            for (var i = 0; i < blocks; i++)
                AddBlock(isEmpty: false);
        }
    }

    /// <summary>
    /// Replaces the newest blocks, even final ones, by empty blocks and one more. Their transactions return to the pool. Block 0 stays.
    /// </summary>
    public void Reorganise(int depth)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(depth);
        lock (Gate)
        {
            depth = Math.Min(depth, (int)Height);
            RemoveBlocks(depth);
            for (var i = 0; i <= depth; i++)
                AddBlock(isEmpty: true);
        }
    }

    /// <summary>Forgets all waiting transactions. Payers don't send theirs again.</summary>
    public abstract void DropPool();

    /// <summary>Puts a stranger's payment into the pool, with a fee that outbids congestion, and returns its hash.</summary>
    public abstract string Pay(string address, BigInteger amount, int payer = 0);

    /// <summary>Where the payments of one of the <see cref="Payers"/> come from.</summary>
    public abstract string PayerAddress(int payer);

    /// <summary>An address for each number, which begins with nothing and never spends.</summary>
    public abstract string StrangerAddress(int number);

    /// <summary>What an address has of the coin after the newest block.</summary>
    public abstract BigInteger BalanceOf(string address);

    internal abstract IRpcMethods MethodsOf(MemoryNode node);

    private protected abstract void AddBlock(bool isEmpty);

    private protected abstract void RemoveBlocks(int count);
}
