// Package lms reads and writes the file formats of learning management systems (LMS): the
// submission exports of Canvas, Moodle, Blackboard and Gradescope, and their rosters.
//
// Students control the names and contents of the files in an export. Archives are therefore never
// extracted, links are never followed, and each student may use only a bounded amount of memory.
package lms
