// The keys of a target file for inspections.

export interface InspectionKeys {}
