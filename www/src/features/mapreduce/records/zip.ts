// The one function of fflate that the page needs. A dynamic import of the library itself would bundle all of it.

export { zipSync } from "fflate";
