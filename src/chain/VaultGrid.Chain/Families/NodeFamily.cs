using VaultGrid.Model;

namespace VaultGrid.Chain;

/// <summary>What settings and JSON-RPC need to know of a chain family. <see cref="NodeFamilies"/> lists them.</summary>
internal abstract class NodeFamily
{
    public abstract ChainFamily Family { get; }

    /// <summary>The setting that names one of its chains.</summary>
    public abstract string NamingSetting { get; }

    /// <summary>The coin's symbol where the chain isn't well known, and the settings give none.</summary>
    public abstract string DefaultCoin { get; }

    /// <summary>The method by which a node is identified, which every usable node answers.</summary>
    public abstract string BasicMethod { get; }

    /// <summary>How many calls one node gets at once.</summary>
    public virtual int MaxConnections => 32;

    /// <summary>True where settings have its <see cref="NamingSetting"/>.</summary>
    public abstract bool IsNamedBy(ChainSettings settings);

    /// <summary>The chain that such settings name, as effects have it.</summary>
    public abstract string ChainOf(ChainSettings settings);

    /// <summary>What is wrong with the settings that only this family has.</summary>
    public abstract IEnumerable<string> Faults(ChainSettings settings);

    /// <summary>True for an error by which only this family's nodes say that they will answer later.</summary>
    public virtual bool IsBusy(RpcError error) => false;

    /// <summary>True for words that mean too many calls only as the answer to some methods.</summary>
    public virtual bool LimitsCalls(string method, RpcError error) => false;
}
