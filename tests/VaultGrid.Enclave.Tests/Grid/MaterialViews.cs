global using SharedPart = VaultGrid.Enclave.Share;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Shorthands for tests that know which material a key has. They keep the names that the tests of frozen stores were written with, so that
/// those tests need no edit.
/// </summary>
internal static class MaterialViews
{
    extension(VaultKey key)
    {
        /// <summary>The stored bytes of a seed or a dealt share.</summary>
        public Leased<SecretBytes> Seed => ((ClusterSecret)key.Material).Secret;

        public DealtShare Threshold => (DealtShare)key.Material;

        public Share Shared => (Share)key.Material;
    }

    extension(KeyMaterial share)
    {
        public uint Number => share.Version;

        public byte Share => ((SharedPart)share).Index;
    }
}
