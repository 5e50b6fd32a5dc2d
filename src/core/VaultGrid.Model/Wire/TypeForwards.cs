using System.Runtime.CompilerServices;
using VaultGrid.Model.Wire;

// Released in this assembly. They live in VaultGrid.Crypto, which the protocols can reference too.
[assembly: TypeForwardedTo(typeof(WireReader))]
[assembly: TypeForwardedTo(typeof(WireWriter))]
