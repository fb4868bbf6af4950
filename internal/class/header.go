package class

// This file names the HTTP headers that the class's client and server share.

// PersonalHeader is set in every request of a program that supports personal assignments.
const PersonalHeader = "Ddsctl-Personal"
