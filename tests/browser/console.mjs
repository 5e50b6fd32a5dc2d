// A day at the console, in one browser and in order: each step goes on from the one before.
// VAULTGRID_SCREENSHOTS=DIR keeps pictures of the pages.
import './console/arriving.mjs';
import './console/paying.mjs';
import './console/rejecting.mjs';
import './console/misleading.mjs';
import './console/approving.mjs';
import './console/looking.mjs';
import './console/reading.mjs';
import './console/phone.mjs';
import './console/deciding.mjs';
import './console/week.mjs';
import './console/enrolling.mjs';
import './console/limits.mjs';
