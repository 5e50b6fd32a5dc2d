// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.30;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {UUPSUpgradeable} from "@openzeppelin/contracts/proxy/utils/UUPSUpgradeable.sol";
import {ERC20, ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";

/// A token behind a proxy, with permits, batches and an owner who decides its code.
contract Token is ERC20("Token", "TOKEN"), ERC20Permit("Token"), Multicall, Ownable(msg.sender), UUPSUpgradeable {
    function setUp(address owner, address account, address safe) external {
        _transferOwnership(owner);
        _mint(account, 1e24);
        _mint(safe, 1e24);
        _approve(safe, account, type(uint256).max);
    }

    function _authorizeUpgrade(address) internal override onlyOwner {}
}

contract Collectible is ERC721("Collectible", "NFT") {
    function mint(address owner, uint256 first, uint256 count) external {
        for (uint256 id = first; id < first + count; id++) _mint(owner, id);
    }
}

contract Tools {
    /// For a delegatecall: pays out of the caller.
    function take(address payable to, uint256 amount) external {
        to.transfer(amount);
    }

    event Transfer(address indexed from, address indexed to, uint256 amount);

    /// A token's function that also keeps the coins which come with it.
    function transfer(address to, uint256 amount) external payable {
        emit Transfer(msg.sender, to, amount);
    }

    /// Each account's balance of the coin, then of each token.
    function balances(address[] calldata accounts, ERC20[] calldata tokens) external view returns (uint256[][] memory all) {
        all = new uint256[][](accounts.length);
        for (uint256 a = 0; a < accounts.length; a++) {
            all[a] = new uint256[](1 + tokens.length);
            all[a][0] = accounts[a].balance;
            for (uint256 t = 0; t < tokens.length; t++) all[a][1 + t] = tokens[t].balanceOf(accounts[a]);
        }
    }
}
